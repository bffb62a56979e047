// A single-server store and its clients, as nodes for `simulate`. It applies operations one at a
// time, so its histories are linearizable. In the buggy variant, the last client reads from a
// replica that stops receiving updates after 100 ms.

/**
 * Applies each kind of operation and returns its result. A cas returns `undefined` if its
 * comparison fails.
 */
const OPERATIONS = {
  read: (values, { key }) => values.get(key) ?? null,
  write: (values, { key, value }) => values.set(key, value).get(key),
  cas(values, { key, value }) {
    if ((values.get(key) ?? null) !== value[0]) return undefined;
    values.set(key, value[1]);
    return value;
  },
  get: (values, { key }) => values.get(key) ?? '',
  put: (values, { key, value }) => values.set(key, value).get(key),
  append(values, { key, value }) {
    values.set(key, (values.get(key) ?? '') + value);
    return value;
  },
  txn: (values, { value }) =>
    value.map(([f, key, argument]) => {
      const list = values.get(key) ?? [];
      if (f === 'append') values.set(key, [...list, argument]);
      return [f, key, f === 'append' ? argument : list];
    }),
};

const REPLICA = 1;
const REPLICATION_ENDS_US = 100_000;

const server = (env) => {
  const values = new Map();
  return {
    onMessage(from, request, replyTo) {
      const answer = OPERATIONS[request.f](values, request);
      if (request.isCopied) return;
      env.reply(from, replyTo, { answer });
      if (env.id !== REPLICA && env.monotonicUs() < REPLICATION_ENDS_US)
        env.send(REPLICA, { ...request, isCopied: true });
    },
  };
};

/**
 * Creates a client that sends `target` the requests that `draw` generates from its last result. A
 * timeout is an unknown outcome.
 */
const client = (target, count, draw) => (env, record) => {
  function* work() {
    let known = null;
    for (let n = 0; n < count; n += 1) {
      yield* env.sleep(env.random('think').between(0, 20_000));
      const request = { key: null, value: null, ...draw(env, n, known) };
      const operation = record(request.f, request.key ?? undefined, request.value ?? undefined);
      const result = yield* env.call(target, request, 60_000);
      if (!result.ok) operation.info('timeout');
      else if (result.message.answer === undefined) operation.fail('compare');
      else operation.ok((known = result.message.answer));
    }
  }
  return { onStart: () => void env.spawn(work()) };
};

/** Returns the store, its replica, and `clients` clients that each run `count` operations. */
export function store({ clients, count, draw, hasBug }) {
  const nodes = { store: server, copy: server };
  for (let at = 0; at < clients; at += 1) {
    const readsReplica = hasBug && at === clients - 1;
    nodes[`c${at + 1}`] = client(readsReplica ? REPLICA : 0, count, (env, n, known) =>
      draw({ env, known, onlyReads: readsReplica, fresh: n * clients + at + 1 }),
    );
  }
  return nodes;
}
