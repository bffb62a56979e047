import { join } from 'node:path';

import { expect, it } from 'vitest';

import { createSimTest, type SimTestOptions } from '../../../src/services/testing/sim-test.ts';
import type { SimWorld } from '../../../src/services/testing/sim-world.ts';
import { http } from '../../../src/api/services.ts';
import { matchMessage } from '../../message.ts';

const programs = join(import.meta.dirname, '../define/programs');

/** Runs a test of a shop service and returns its failure, or null if it passed. */
async function runShopTest(
  program: string,
  payments: Parameters<typeof http>[1],
  body: (sim: SimWorld) => Promise<void>,
): Promise<string | null> {
  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_name, run) => tests.push(run),
    ({ error }) => error.message,
    {},
  );
  const options = {
    seeds: 1,
    shrink: false,
    services: {
      shop: { entry: join(programs, program) },
      payments: http({ 'POST /charges': { status: 201 } }, payments),
    },
    async client({ http: ask, wait }) {
      await wait('100ms');
      await ask.get('shop', '/');
    },
  } as SimTestOptions;
  simTest('a shop', options, body);
  try {
    await tests[0]!();
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

it('checks services even if the test has no rules', async () => {
  const short = async (sim: SimWorld): Promise<void> => {
    await sim.run('2s');
  };
  expect(await runShopTest('asks-again.mjs', {}, short)).toBeNull();
  expect(await runShopTest('asks-again.mjs', { lostResponseRate: 0.8 }, short)).toEqual(
    matchMessage('payments', 'POST /charges "/"', 'client1'),
  );
  const killed = async (sim: SimWorld): Promise<void> => {
    sim.at('300ms').kill('shop', '200ms');
    await sim.run('12s');
  };
  expect(await runShopTest('starts-once.mjs', {}, killed)).toEqual(matchMessage(/^shop /));
});

it("checks the clients' responses against a model", async () => {
  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_name, run) => tests.push(run),
    ({ error }) => error.message,
    {},
  );
  const counting = (numbers: readonly number[]): SimTestOptions => ({
    seeds: 1,
    shrink: false,
    model: 'unique-ids',
    services: { shop: { entry: join(programs, 'asks-again.mjs') } },
    async client({ record, wait }) {
      for (const number of numbers) {
        const asked = record('generate');
        await wait('10ms');
        asked.ok(number);
      }
    },
  });
  const body = async (sim: SimWorld): Promise<void> => {
    await sim.run('1s');
  };
  simTest('different', counting([1, 2]), body);
  simTest('alike', counting([1, 1]), body);
  await expect(tests[0]!()).resolves.toBeUndefined();
  await expect(tests[1]!()).rejects.toThrow('1 was generated twice');
});
