import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const shop = new Workshop();
afterAll(() => {
  shop.remove();
});

const QUIET = '--no-shrink --no-state --no-files --bail -j 0 --verify-determinism 0';
const fuzz = (line: string) => shop.cli(`fuzz ${line} ${QUIET}`);

/** Writes a protocol whose clients keep the data in `map`. The monitor is one that they share. */
function writeStore(name: string, map: string, checks = "model: 'kv'"): void {
  shop.write(
    `${name}.mjs`,
    `import { defineProtocol } from 'splitbrain';
export const mine = defineProtocol({
  name: '${name}',
  monitor: { create: () => new Map() },
  nodes: {
    createServer: () => ({ onStart() {}, onMessage() {}, onTimer() {} }),
    createClient({ monitor, complete }) {
      const data = ${map};
      return {
        perform({ f, key, value }, token) {
          if (f === 'write') data.set(key, value);
          complete(token, { type: 'ok', value: data.get(key) ?? null });
        },
      };
    },
  },
  workload: { operations: ['read', 'write'] },
  checks: { ${checks} },
});`,
  );
}

it('a stronger store passes, and the summary names the difference that it did not show', async () => {
  writeStore('strong', 'monitor');
  const { code, stdout } = await fuzz(
    'sequential --protocol strong.mjs --seeds 85 --set workload.operations=5 -v',
  );
  expect([code, stdout]).toEqual([0, expect.stringMatching(/not reached.*linearizable/)]);
});

it.each([
  ["model: 'kv'", 'quiescent-convergence'],
  ["model: 'kv', consistency: () => ['linearizable']", 'linearizable'],
])('a store that never replicates, with %s, violates %s', async (checks, property) => {
  writeStore(property, 'new Map()', checks);
  const { buckets } = JSON.parse(
    (await fuzz(`causal --protocol ${property}.mjs --seeds 3 --json`)).stdout,
  );
  expect(buckets[0].property).toBe(property);
});

it('a store without a model does not pass', async () => {
  writeStore('unchecked', 'monitor', 'model: null');
  expect((await fuzz('causal --protocol unchecked.mjs --seeds 1')).code).toBe(2);
});

it("a changed rule keeps the suite's settings", async () => {
  shop.write(
    'eager.mjs',
    `import { extendProtocol } from 'splitbrain';
export const eager = extendProtocol('replication', {
  name: 'eager',
  subclass: (Server) => class extends Server { hasSession() { return true; } },
});`,
  );
  expect(
    JSON.parse((await fuzz('causal --protocol eager.mjs --json')).stdout).buckets[0].property,
  ).toMatch(/causal/);
});

it("no setting turns the suite's level off", async () => {
  const { code } = await shop.cli(`fuzz causal --set config.clock=wall ${QUIET}`.split(' '));
  expect(code).toBe(1);
});

it('an adapter takes its level from the suite, also in the printed command', async () => {
  shop.write(
    'adapter.mjs',
    `export function server({ name, servers, send }) {
  const entries = {};
  let time = 0;
  setInterval(() => servers.forEach((peer) => peer === name || send(peer, entries)), 250);
  return {
    receive(from, others) {
      for (const [key, other] of Object.entries(others)) {
        time = Math.max(time, Math.floor(other.version));
        if (other.version > (entries[key]?.version ?? 0)) entries[key] = other;
      }
    },
    read: ({ key }) => entries[key]?.value,
    write({ key, value }) { entries[key] = { version: ++time + servers.indexOf(name) / 10, value }; },
  };
}`,
  );
  shop.write(
    'gossip.mjs',
    `import { simulation } from 'splitbrain';
export default simulation({
  name: 'gossip',
  faults: [],
  duration: '1s',
  consistency: ['read-your-writes'],
  adapter: { contract: 'store', entry: new URL('./adapter.mjs', import.meta.url), timeout: '300ms' },
});`,
  );
  expect(await fuzz('causal --protocol gossip.mjs --seeds 3')).toMatchObject({ code: 0 });
  const { stdout } = await fuzz('sequential --protocol gossip.mjs');
  // Unlike `replay`, this command does not spend time on an explanation.
  const run = /Reproduce +npx splitbrain replay (.*) --expect/.exec(stdout)![1]!;
  expect(JSON.parse((await shop.fresh(`corpus add ${run} --json`)).stdout).property).toBe(
    'sequential',
  );
});
