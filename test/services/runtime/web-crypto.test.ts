import { join } from 'node:path';

import { expect, test } from 'vitest';

import { serviceWorld } from './service-world.ts';

const project = join(import.meta.dirname, 'programs');

async function run(seed: string) {
  const { simulation, log } = serviceWorld({
    seed,
    project,
    services: { signer: { entry: join(project, 'web-crypto.mjs') } },
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(simulation.failures).toEqual([]);
  return { hash: simulation.trace.hash(), log };
}

test('crypto.subtle behaves as in Node.js, with keys derived from the seed', async () => {
  const { hash, log } = await run('one');
  const key = expect.stringMatching(/ true true [\w-]{43,}$/) as string;
  expect(log).toEqual([
    '0 signer an immediate comes first',
    '0 signer true',
    key,
    key,
    key,
    '0 signer DOMException InvalidAccessError 15',
    '0 signer DOMException NotSupportedError 9',
    '0 signer DOMException SyntaxError 12',
    '0 signer TypeError TypeError ERR_INVALID_ARG_TYPE',
  ]);
  expect((await run('one')).hash).toBe(hash);
  expect((await run('another')).log).not.toEqual(log);
});

test('node:crypto derives keys from the seed, and completes thread pool work in later events', async () => {
  const start = async () => {
    const { simulation, log } = serviceWorld({
      project,
      services: { signer: { entry: join(project, 'key-calls.cjs') } },
    });
    await simulation.runAsync({ untilUs: 1_000_000 });
    return log;
  };
  const log = await start();
  expect(log).toEqual([
    expect.stringMatching(/ MIG[\w+/]+$/),
    ...['scrypt', 'pbkdf2', 'hkdf'].map(() => expect.stringMatching(/ [\da-f]{16}$/) as string),
    expect.stringMatching(/ [\da-f]{32}$/),
    '0 signer null true',
  ]);
  expect(await start()).toEqual(log);
});
