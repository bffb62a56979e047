// A pass needs a fault that met the work of a client, and a failure says what became of the data.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

let shop: Workshop;
beforeAll(() => {
  shop = new Workshop();
});
afterAll(() => {
  shop.remove();
});

async function readJson(line: string) {
  const { code, stdout } = await shop.cli([...line.split(' '), '--json']);
  return { code, ...JSON.parse(stdout) };
}

const fuzz = (file: string, more = '--seeds 40 --bail') =>
  readJson(`fuzz ${file} ${more} --workers 0 --no-shrink`);
const listProperties = (buckets) => [...new Set(buckets.map(({ property }) => property))];

/** By default, the server keeps its value only in memory. */
function writeStore(
  name: string,
  { pause = 'await env.sleep(1_000_000)', keys = '', read = 'value', isDurable = false } = {},
) {
  return shop.write(
    `${name}.mjs`,
    `import { simulation } from 'splitbrain';
function server(env) {
  let [value = null] = ${isDurable} ? env.disk.read('value') : [];
  let previous = null;
  const replies = [];
  return {
    onMessage(from, message, replyTo) {
      if (message.type === 'write' && message.value > value) {
        [previous, value] = [value, message.value];
        env.disk.put('value', value);
      }
      const reply = { type: 'value', value: ${read} };
      env.disk.sync(replies.push(() => env.reply(from, replyTo, reply)));
    },
    onSynced: (token) => replies[token - 1](),
  };
}
const client = (env, record) => ({
  async onStart() {
    for (let value = 1; value <= 4; value += 1) {
      const write = record('write', 'x', value);
      const written = await env.call(0, { type: 'write', value }, 50_000);
      if (written.ok) write.ok(); else write.info('timeout');
      ${pause};
      const read = record('read', 'x');
      const response = await env.call(0, { type: 'read' }, 50_000);
      if (response.ok) read.ok(response.message.value); else read.fail('timeout');
    }
  },
});
export default simulation({ name: '${name}', nodes: { server, client }, clients: ['client'], model: 'kv', ${keys} });
`,
  );
}

describe('a simulation without faults', () => {
  it('gets the default ones in fuzz, and its failure replays', async () => {
    const file = writeStore('forgetful');
    const { code, buckets } = await fuzz(file);
    expect([code, listProperties(buckets)]).toEqual([1, ['linearizable']]);
    expect((await shop.cli(buckets[0].reproduce.split(' ').slice(2))).code).toBe(1);
    expect((await readJson(`run ${file}`)).runs[0].faults).toEqual([]);
  });

  it('passes under them if it is correct', async () => {
    expect((await fuzz(writeStore('durable', { isDurable: true }), '--seeds 8')).code).toBe(0);
  });

  it('gets none with `faults: none`', async () => {
    const { code, ran } = await fuzz(writeStore('calm', { keys: "faults: 'none'" }), '--seeds 3');
    expect([code, ran[0].faults]).toEqual([0, 0]);
  });
});

describe('clients that finish within milliseconds', () => {
  const pause = 'await env.sleep(1_000)';

  it.each([
    [false, 1],
    [true, 0],
  ])('meet random faults (durable: %s)', async (isDurable, code) => {
    const keys = "faults: 'default'";
    const file = writeStore(`quick-${isDurable}`, { pause, isDurable, keys });
    expect((await fuzz(file, isDurable ? '--seeds 15' : '--seeds 60 --bail')).code).toBe(code);
  });

  it.each([
    ['scheduled', "[{ at: '1s', kind: 'kill', target: 'server', for: '10ms' }]"],
    ['random', "{ profile: 'default', from: '1s' }"],
  ])('make a campaign with later %s faults inconclusive', async (name, faults) => {
    const file = writeStore(`late-${name}`, { pause, keys: `faults: ${faults}` });
    const result = await fuzz(file, '--seeds 5');
    expect(result).toMatchObject({ code: 2, inconclusive: 5, ran: [{ undisturbed: 5 }] });
  });
});

it.each([
  ['unread', '', 2],
  ['unread-with-rule', 'always: { alive: () => true }', 0],
])('clients that never read prove nothing by themselves: %s', async (name, keys, code) => {
  expect((await fuzz(writeStore(name, { pause: 'continue', keys }), '--seeds 10')).code).toBe(code);
});

it('a wait without `await` fails at its line', async () => {
  const file = writeStore('hasty', { pause: 'env.sleepAsync(400_000)', isDurable: true });
  const { code, buckets } = await fuzz(file, '--seeds 1');
  expect(code).toBe(1);
  expect(buckets[0]).toMatchObject({
    property: 'no-exceptions',
    place: { function: expect.stringContaining('env.sleepAsync(400_000)') },
  });
});

it("a service's client that does not await wait() fails", async () => {
  shop.write(
    'api.mjs',
    "import { createServer } from 'node:http';\ncreateServer((_, response) => response.end()).listen(3000);\n",
  );
  const run = (name: string, statement: string) =>
    readJson(
      `run ${shop.write(
        `${name}.mjs`,
        `import { simulation } from 'splitbrain';
export default simulation({
  name: '${name}',
  services: { api: { entry: './api.mjs' } },
  async client({ http, wait }) {
    ${statement};
    await http.get('api', '/');
  },
});
`,
      )}`,
    );
  expect((await run('patient', "await wait('1s')")).code).toBe(0);
  const { code, runs } = await run('impatient', "wait('1s')");
  const violated = runs[0].properties.filter(({ verdict }) => verdict === 'violated');
  expect([code, violated.map(({ name }) => name)]).toEqual([1, ['no-exceptions']]);
});

it('a primary that loses its own synced write is not excused', async () => {
  shop.write(
    'own-write.yaml',
    `protocol: replication
bug: counts-before-the-disk
topology: { servers: 3, clients: 1 }
disk: { unsynced: none }
duration: 3s
script:
  - { at: 200ms, client: c1, do: write, key: x, value: 1 }
  - { at: 2500ms, client: c1, do: read, key: x }
faults:
  - { at: 190ms, for: 100ms, kind: stalled-disk, target: servers }
  - { at: 280ms, for: 50ms, kind: power-loss, target: servers }
  - { at: 850ms, kind: fire-timer, timer: silence, target: n1 }`,
  );
  for (const successor of ['n1', 'n2']) {
    const { code, runs } = await readJson(`run own-write.yaml --set faults.f3.target=${successor}`);
    expect(code).toBe(1);
    expect(runs[0].properties).toContainEqual(
      expect.objectContaining({ name: 'acknowledged-kept', verdict: 'violated' }),
    );
  }
});

it('a pause that is too short for an outage has its wait measured', async () => {
  shop.write(
    'outage.yaml',
    `protocol: raft
topology: { servers: 3, clients: 2 }
network: { latency: [40ms, 60ms] }
duration: 8s
workload: default
faults: [{ at: 4s, kind: pause, target: servers, for: 800ms }]`,
  );
  const { clients } = (await readJson('run outage.yaml')).runs[0].impact.faults[0];
  expect(clients.map(({ status }) => status)).toEqual(['available', 'available']);
  for (const { longestWaitUs, usualWaitUs } of clients) {
    expect(longestWaitUs).toBeGreaterThan(800_000);
    expect(usualWaitUs).toBeLessThan(250_000);
  }
});

it('an inconclusive run does not replace last-failed', async () => {
  const raft = 'protocol: raft\nduration: 1s\nworkload: default\n';
  shop.write('broken.yaml', `${raft}bug: half-is-enough\ntopology: { servers: 2 }`);
  shop.write(
    'missed.yaml',
    `${raft}faults: [{ when: { mark: leader, nth: 99 }, kind: kill, target: n1 }]`,
  );
  const codes = [
    (await shop.cli(['run', 'broken.yaml'])).code,
    (await shop.cli(['run', 'missed.yaml'])).code,
  ];
  expect(codes).toEqual([1, 2]);
  expect((await shop.cli(['corpus', 'add', 'last-failed', '--name', 'quorum'])).code).toBe(0);
});

it('corpus verify calls another kind of anomaly changed, as --known calls it new', async () => {
  const run = (line: string) => shop.fresh(line);
  const keys = "faults: 'none'";
  const file = writeStore('stale', { read: 'previous', keys });
  expect((await run(`corpus add ${file} --name stale --expect violated --dir known`)).code).toBe(0);
  writeStore('stale', { read: 'value * 1000', keys });
  const { code, stdout } = await run('corpus verify --dir known --json --effort 0.01');
  expect([code, JSON.parse(stdout).entries[0].status]).toEqual([1, 'changed']);
  expect((await run(`fuzz ${file} --seeds 1 --known known --no-shrink -j 0`)).code).toBe(1);
});

it('a violation that a setting allows fails a campaign, unless the file accepts it', async () => {
  const text = `protocol: commit
config: { system: mariadb }
topology: { servers: 4, clients: 4 }
workload: { mix: { transfer: 3, audit: 2 }, keys: 4 }
duration: 3s
`;
  const failed = await fuzz(shop.write('a.yaml', text), '--seeds 10');
  expect(failed.code).toBe(1);
  const line = /properties: {.*?}/.exec(
    failed.buckets.flatMap(({ allowedBy }) => allowedBy).join(' '),
  );
  expect(line).not.toBeNull();
  const accepting = `${text}properties: { isolation: may-fail, linearizable: may-fail }`;
  const passed = await fuzz(shop.write('b.yaml', accepting), '--seeds 10');
  expect([passed.code, passed.exemptions[0].property]).toEqual([0, 'isolation']);
});
