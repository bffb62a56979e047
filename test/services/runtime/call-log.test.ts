import { join } from 'node:path';

import { expect, test } from 'vitest';

import { redis } from '../../../src/services/servers/redis/index.ts';
import { CallLog } from '../../../src/sim/calls/call-log.ts';
import type { Call } from '../../../src/sim/calls/call.ts';
import { serviceWorld } from '../../services/runtime/service-world.ts';

const project = join(import.meta.dirname, '../../services/runtime/programs');
const [CACHE, APP] = [0, 1];

/** Runs the program, and kills `victim` when the first command has been delivered. */
async function run(victim: number | null, lines = false): Promise<readonly Call[]> {
  const { simulation, hosts } = serviceWorld({
    project,
    lines,
    servers: { cache: redis() },
    services: { app: { entry: join(project, 'asks-through-pool.mjs') } },
  });
  const log = CallLog.of(simulation, { sites: lines });
  log.listen((stage, { text }) => {
    if (victim === null || stage !== 'delivered' || text !== 'GET a') return;
    simulation.control(simulation.nowUs, 'kill', () => {
      hosts[victim]!.crash('process-kill');
    });
  });
  await simulation.runAsync({ untilUs: 1_000_000 });
  return log.calls.filter(({ to }) => to === CACHE);
}

test('a call has the line and the request of its caller, also if a pool writes it later', async () => {
  const calls = await run(null, true);
  expect(calls.map(({ text, site, parent }) => [text, site?.split(':')[1], parent?.text])).toEqual([
    ['connect', '17', undefined],
    ['GET a', '20', 'GET /a'],
    ['GET b', '21', 'GET /b'],
    ['GET c', '21', 'GET /b'],
  ]);
  const { sent, delivered, read, answered, received, ended, indexOnConnection } = calls[1]!;
  const events = [sent, delivered, read, answered, received].map((point) => point!.event);
  expect(events).toEqual(events.toSorted((a, b) => a - b));
  expect(received!.atUs).toBeGreaterThan(answered!.atUs);
  expect([ended, indexOnConnection]).toEqual([null, 1]);
});

test('a call says who ended its connection', async () => {
  const unanswered = { response: null, read: null, received: null };
  expect((await run(CACHE))[1]).toMatchObject({
    ...unanswered,
    ended: 'reset',
    isAbandoned: false,
  });
  expect((await run(APP))[1]).toMatchObject({
    response: { text: '(nil)' },
    received: null,
    ended: 'closed',
    isAbandoned: true,
  });
});
