import { expect, test } from 'vitest';

import { DialogueRunner } from '../../conformance/redis/redis-dialogues.ts';
import { encoded } from '../../conformance/redis/redis-wire.ts';
import { simulateSockets } from './redis-sockets.ts';

const JITTER = { latency: { kind: 'uniform', minUs: 1_000, maxUs: 10_000 } } as const;

const encodeAll = (...commands: readonly string[]): string =>
  commands.map((command) => encoded(command.split(' '))).join('');

/** Returns the last reply of each client, without its type and length. */
async function run(dialogue: string): Promise<readonly string[]> {
  const runner = await DialogueRunner.connect(simulateSockets());
  return (await runner.run(dialogue)).map(
    (text) => text.split('\r\n').at(-2)?.replace(/^[-:]/, '') ?? '',
  );
}

/** Counts the rounds in which both of two clients take a token that exists once. */
async function countDoubleTakes(...commands: readonly string[]): Promise<number> {
  const sockets = simulateSockets({ profile: JITTER, trace: 'off' });
  const [owner, ...takers] = [await sockets.open(), await sockets.open(), await sockets.open()];
  let count = 0;
  for (let round = 0; round < 150; round += 1) {
    owner.write(encodeAll('SET token secret'));
    await sockets.wait();
    for (const taker of takers) {
      taker.text = '';
      taker.write(encodeAll(...commands));
    }
    await sockets.wait();
    count += Number(takers.every(({ text }) => text.includes('secret')));
  }
  return count;
}

test("another client's commands can run inside a pipeline, but not inside MULTI", async () => {
  expect(await countDoubleTakes('GET token', 'DEL token')).toBeGreaterThan(0);
  expect(await countDoubleTakes('MULTI', 'GET token', 'DEL token', 'EXEC')).toBe(0);
});

test('a pipeline runs to its end although the client has already closed its side', async () => {
  const sockets = simulateSockets();
  for (let round = 0; round < 20; round += 1) {
    const client = await sockets.open();
    client.write(encodeAll('INCR n', 'INCR n', 'INCR n'));
    client.end();
    await sockets.wait();
    expect(client.text.split('\r\n').at(-2)).toBe(`:${3 * round + 3}`);
  }
});

// Not product wording: these are the replies of Redis.
test.each([
  ['b: BLPOP k 0; SET k text; DEL k; RPUSH k item', 'item'],
  ['b: BZPOPMIN j k 0; SET j text; ZADD k 7 member', '7'],
  ['XADD k 1 f old; b: XREAD BLOCK 0 STREAMS k $; SET k text; DEL k; XADD k 2 f new', 'new'],
  [
    'XGROUP CREATE k g $ MKSTREAM; b: XREADGROUP GROUP g one BLOCK 0 STREAMS k >; FLUSHALL',
    'UNBLOCKED the stream key no longer exists',
  ],
  ['XADD k 9007199254740993-0 f v; b: XADD k * f v', '9007199254740993-1'],
  ['SET k v PXAT 9007199254740993; b: PEXPIRETIME k', '9007199254740993'],
])('%s', async (dialogue, reply) => {
  expect((await run(dialogue))[1]).toBe(reply);
});

test('rejects a count of entries that it cannot represent', async () => {
  const [, reply] = await run('XADD k 1 f v; b: XSETID k 1 ENTRIESADDED 9007199254740993');
  expect(reply).toMatch(/^ERR ENTRIESADDED .*2\^52/);
});

test('CLIENT LIST shows the events and the last command of each client', async () => {
  const [list] = await run('b: BLPOP k 0; CLIENT LIST');
  expect(list).toMatch(/flags=N .* events=r cmd=client\|list /);
  expect(list).toMatch(/flags=b .* events=r cmd=blpop /);
});
