import { join } from 'node:path';

import { expect, test } from 'vitest';

import { CallLog } from '../../../src/sim/calls/call-log.ts';
import { SEND } from '../../../src/sim/engine/event-kind.ts';
import type { Segment } from '../../../src/sim/tcp/segment.ts';
import { serviceWorld } from './service-world.ts';

const project = join(import.meta.dirname, 'programs');

async function runWithTracker(lines: boolean) {
  const { simulation } = serviceWorld({
    project,
    lines,
    services: {
      greeter: { entry: join(project, 'greeter.cjs') },
      visitor: { entry: join(project, 'asks-in-ways.mjs') },
    },
  });
  const { calls } = CallLog.of(simulation, { sites: lines });
  await simulation.runAsync({ untilUs: 2_000_000 });
  const { trace } = simulation;
  const rows = Array.from({ length: trace.rows }, (_, index) => trace.row(index));
  const sent = rows.filter(({ kind }) => kind === SEND).map(({ payload }) => payload as Segment);
  return { hash: trace.hash(), sent, calls };
}

test('a request is attributed to its source line, across agents, fetch, timers and promises', async () => {
  const { sent, hash, calls } = await runWithTracker(true);
  const requests = calls
    .filter(({ kind }) => kind === 'request')
    .map(({ text, site }) => [text, site]);
  const file = 'test/services/runtime/programs/asks-in-ways.mjs';
  expect(requests).toEqual([
    ['GET /new', `${file}:7`],
    ['GET /again', `${file}:7`],
    ['GET /fetch', `${file}:14`],
    ['GET /later', `${file}:7`],
  ]);
  const responses = sent.filter(({ fromClient, length }) => !fromClient && length > 0);
  expect(responses[0]!.line).toMatch(/^test\/services\/runtime\/programs\/greeter\.cjs:\d+$/);

  const untracked = await runWithTracker(false);
  expect(untracked.hash).toBe(hash);
  expect(untracked.sent.every(({ line }) => line === null)).toBe(true);
});
