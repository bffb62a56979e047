import { connect } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { RealRedis } from './real-redis.ts';
import { EDGE_SEQUENCES, edgeSequence } from './redis-edge-sequences.ts';
import { updateRecording } from '../recordings.ts';
import {
  getSimulatedBytes,
  INLINE_COMMANDS,
  INLINE_RECORDING,
  TIME_PATTERNS,
} from './redis-inline.ts';
import { SHORT_MS, normalizeReply } from './redis-replies.ts';
import { SEQUENCES, sequence, simulated } from './redis-sequences.ts';
import { RETRY_AFTER_STALL } from '../mode.ts';

/** Sends inline commands and returns the raw bytes of the replies. */
function wire(port: number, lines: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1', () => {
      socket.end(lines.map((line) => `${line}\r\n`).join(''));
    });
    let text = '';
    socket.setEncoding('utf8').on('data', (part: string) => (text += part));
    socket.on('end', () => {
      resolve(text);
    });
    socket.on('error', reject);
  });
}

describe('a real Redis server', RETRY_AFTER_STALL, () => {
  // Use one database per sequence, so that sequences cannot share keys.
  const server = new RealRedis(19_001, '--databases', String(Math.max(SEQUENCES, EDGE_SEQUENCES)));
  beforeAll(() => server.start());
  afterAll(() => server.stop());

  it.each([
    { file: 'redis-7.0.15', count: SEQUENCES, drawn: sequence },
    { file: 'redis-7.0.15-edges', count: EDGE_SEQUENCES, drawn: edgeSequence },
  ])('matches the simulated one on all sequences of $file', async (set) => {
    await server.send(['FLUSHALL']);
    const sequences = Array.from({ length: set.count }, (_, index) => set.drawn(index));
    const real: string[][] = sequences.map(() => []);
    for (let block = 0; block < sequences[0]!.length; block += 1) {
      for (const [index, blocks] of sequences.entries()) {
        const commands = blocks[block]!;
        await server.send(['SELECT', String(index)]);
        const replies = await Promise.all(commands.map((command) => server.send(command)));
        real[index]!.push(...replies.map((reply, at) => normalizeReply(commands[at]!, reply)));
      }
      await pause(SHORT_MS + 100);
    }
    updateRecording(set.file, real);
    expect(sequences.map(simulated)).toEqual(real);
  });

  it('sends the same bytes, including the difference between status and bulk replies', async () => {
    const real = await wire(server.port, INLINE_COMMANDS);
    updateRecording(INLINE_RECORDING, [[real]]);
    expect(getSimulatedBytes()).toBe(real);
  });

  it('returns TIME as seconds and microseconds', async () => {
    const shape = TIME_PATTERNS.map((pattern): unknown => expect.stringMatching(pattern));
    expect(await server.send(['TIME'])).toEqual(shape);
  });
});
