import { writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it } from 'vitest';

import { AOF_OPTIONS, RealRedis } from './real-redis.ts';
import { findings } from './redis-findings.ts';
import { IS_RECORDING, RETRY_AFTER_STALL } from '../mode.ts';
import { getSimulatedFindings, GOLDEN } from './simulated-findings.ts';

it('a real Redis server behaves like the simulated one', RETRY_AFTER_STALL, async () => {
  const servers: RealRedis[] = [];
  try {
    const real = await findings(async (aof) => {
      const server = new RealRedis(19_010 + servers.length, ...AOF_OPTIONS[aof]);
      servers.push(server);
      await server.start();
      return {
        send: (command) => server.send(command),
        wait: (ms) => pause(ms),
        restart: async (downMs) => {
          await server.kill();
          await pause(downMs);
          await server.start();
        },
      };
    });
    if (IS_RECORDING) writeFileSync(GOLDEN, `${JSON.stringify(real, null, 2)}\n`);
    expect(await getSimulatedFindings()).toEqual(real);
  } finally {
    for (const server of servers) await server.stop();
  }
});
