// Maelstrom's broadcast workload for `simulate`: three nodes that forward every message to each
// other. In the buggy variant the first node does not forward every fifth message, so the final
// reads of the others lack acknowledged messages.

const NODES = 3;
const LAST_READ_US = 2_000_000;

const member = (hasBug) => (env) => {
  const seen = new Set();
  return {
    onMessage(from, { f, value }, replyTo) {
      if (f === 'read') env.reply(from, replyTo, { answer: [...seen] });
      if (f === 'read') return;
      seen.add(value);
      if (f === 'told') return;
      env.reply(from, replyTo, { answer: value });
      if (hasBug && env.id === 0 && value % 5 === 0) return;
      for (let other = 0; other < NODES; other += 1)
        if (other !== env.id) env.send(other, { f: 'told', value });
    },
  };
};

const client = (target, count) => (env, record) => {
  function* sendRequest(f, value) {
    const operation = record(f, undefined, value);
    const result = yield* env.call(target, { f, value: value ?? null }, 60_000);
    if (result.ok) operation.ok(result.message.answer);
    else operation.info('timeout');
  }
  function* work() {
    for (let n = 0; n < count; n += 1) {
      yield* env.sleep(env.random('think').between(0, 20_000));
      if (env.random('mix').chance(300_000)) yield* sendRequest('read');
      else yield* sendRequest('broadcast', n * NODES + target);
    }
    yield* env.sleep(LAST_READ_US - env.monotonicUs());
    yield* sendRequest('read');
  }
  return { onStart: () => void env.spawn(work()) };
};

/** Returns the nodes, with one client for each. */
export function gossip({ count, hasBug }) {
  const numbers = Array.from({ length: NODES }, (_, at) => at);
  return Object.fromEntries([
    ...numbers.map((at) => [`n${at + 1}`, member(hasBug)]),
    ...numbers.map((at) => [`c${at + 1}`, client(at, count)]),
  ]);
}
