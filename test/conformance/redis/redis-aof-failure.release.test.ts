import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import { AOF_OPTIONS, RealRedis } from './real-redis.ts';
import {
  AOF_FAILURE_SEQUENCES,
  beforeAndAfter,
  getRepliesAfterAofFailure,
  withoutReason,
} from './redis-aof-failure.ts';
import { SHORT_MS } from './redis-replies.ts';
import { RETRY_AFTER_STALL } from '../mode.ts';
import { updateRecording } from '../recordings.ts';

const SEQUENCES = Array.from({ length: AOF_FAILURE_SEQUENCES }, (_, index) => index);

/**
 * Limits the file size, and writes until the server notices that its append-only file has failed.
 */
async function breakFile(server: RealRedis): Promise<void> {
  server.limitFiles(1);
  await server.send(['SET', 'noticed', 'late']);
  while (!(await server.persistence()).includes('aof_last_write_status:err')) await pause(10);
}

it(
  'a real server with a failed append-only file rejects the same commands as the simulated one',
  RETRY_AFTER_STALL,
  async () => {
    const databases = ['--databases', String(AOF_FAILURE_SEQUENCES)];
    const server = new RealRedis(19_034, ...AOF_OPTIONS.everysec, ...databases);
    const real: string[][] = [];
    try {
      await server.start();
      for (const index of SEQUENCES) {
        await server.send(['SELECT', String(index)]);
        await Promise.all(beforeAndAfter(index)[0].map((command) => server.send(command)));
      }
      await breakFile(server);
      await pause(2 * SHORT_MS);
      for (const index of SEQUENCES) {
        await server.send(['SELECT', String(index)]);
        const replies: string[] = [];
        for (const command of beforeAndAfter(index)[1])
          replies.push(withoutReason(command, await server.send(command)));
        real.push(replies);
      }
    } finally {
      await server.stop();
    }
    updateRecording('redis-7.0.15-refusals', real);
    expect(SEQUENCES.map(getRepliesAfterAofFailure)).toEqual(real);
  },
);
