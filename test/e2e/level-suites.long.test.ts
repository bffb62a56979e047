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
