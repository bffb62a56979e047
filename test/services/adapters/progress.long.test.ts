import { describe, expect, test } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { listPassed, listViolated, runOperations, writeAdapter } from '../adapters/operations.ts';

const CONVERGENCE = 'quiescent-convergence';

describe('a grow-only set', () => {
  const run = (gossipMs: number) => {
    const entry = writeAdapter(`export function server({ servers, send }) {
      const elements = new Set();
      setInterval(() => servers.forEach((peer) => send(peer, [...elements])), ${gossipMs});
      return {
        receive: (_from, theirs) => theirs.forEach((element) => elements.add(element)),
        add: ({ value }) => (elements.add(value), value),
        read: () => [...elements],
      };
    }`);
    const workload = { keys: 1, mix: { add: 1, read: 1 } };
    return runOperations({ contract: 'store', entry }, { model: 'g-set', workload });
  };

  test('gets the time to converge', async () => {
    expect(listPassed(await run(3_000))).toContain(CONVERGENCE);
  });

  test('must converge within the bound', async () => {
    expect(listViolated(await run(60_000))).toEqual([CONVERGENCE]);
  });
});

describe('replicas that apply writes as they arrive', () => {
  const run = (delayMs: number, consistency: string[]) => {
    const entry = writeAdapter(`import { createServer } from 'node:http';
    export function server({ name, servers, send }) {
      let value = null;
      createServer((request, response) => {
        const next = Number(request.url.slice(1));
        if (next > 0) {
          value = next;
          setTimeout(() => servers.forEach((to) => to !== name && send(to, next)), ${delayMs});
        }
        response.end(JSON.stringify(value));
      }).listen(80);
      return { receive: (_from, next) => (value = next) };
    }
    export function client({ name }) {
      const ask = async (next) => (await fetch('http://n' + name[1] + '/' + next)).json();
      return { read: () => ask(0), write: ({ value }) => ask(value) };
    }`);
    const options = {
      consistency,
      workload: { keys: 1 },
      duration: '300ms',
      network: { fifo: true },
    };
    return runOperations({ contract: 'store', entry }, options);
  };

  test.each([
    [200, ['pram'], []],
    [200, ['pram', CONVERGENCE], [CONVERGENCE]],
    [600_000, ['pram'], [CONVERGENCE]],
  ])('after %d ms, as %j, violate %j', async (delayMs, consistency, violated) => {
    expect(listViolated(await run(delayMs, consistency))).toEqual(violated);
  });
});

test.each([[true, ['liveness']]])(
  'a lease that is never renewed, with renews: %s, violates %j',
  async (renews, violated) => {
    const entry = 'templates/adapters/lock/adapter.mjs';
    const result = await runOperations(
      { contract: 'lock', entry, renews },
      { services: { cache: redis() }, liveness: '3s' },
    );
    expect(listViolated(result)).toEqual(violated);
  },
);

test('adapter.finalWrite names the write of a store without a built-in model', async () => {
  const entry = writeAdapter(`export const server = () => ({
    deposit() { if (performance.now() > 500) throw new Error('full'); },
  });`);
  const run = (adapter) =>
    runOperations(
      { contract: 'store', entry, ...adapter },
      { model: null, workload: { mix: { deposit: 1 } } },
    );
  expect((await run({})).notes.map(({ kind }) => kind)).toContain('unchecked-writes');
  expect(listViolated(await run({ finalWrite: 'deposit' }))).toEqual(['liveness']);
  await expect(run({ finalWrite: 'depot' })).rejects.toThrow('adapter.finalWrite');
});

test.each([
  [{}, ['state-bounded']],
  [{ maxIntervals: 1_000 }, []],
])(
  'a store that leaks an interval for each write, with %j, violates %j',
  async (adapter, violated) => {
    const entry = writeAdapter(
      `export const server = () => ({ write() { setInterval(() => {}, 500); } });`,
    );
    const options = { model: null, workload: { mix: { write: 1 } } };
    expect(
      listViolated(await runOperations({ contract: 'store', entry, ...adapter }, options)),
    ).toEqual(violated);
  },
);
