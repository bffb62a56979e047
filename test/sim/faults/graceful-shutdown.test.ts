import { expect, it } from 'vitest';

import type { NodeEnv, NodeProgram } from '../../../src/sim/engine/env.ts';
import { buildWorld } from '../support/build-world.ts';

/** Stops a node whose shutdown takes `needsUs`. If that is null, the node never exits by itself. */
function runShutdown(needsUs: number | null) {
  const told: string[] = [];
  const program = (env: NodeEnv): NodeProgram => ({
    onStart: () => told.push('starts'),
    onStop: () => {
      told.push('is asked');
      if (needsUs !== null) env.setTimer('done', needsUs);
    },
    onTimer: () => {
      told.push('ends');
      env.exit('done');
    },
  });
  const world = buildWorld({ nodes: { n1: program } });
  const host = world.hosts[0]!;
  return { world, host, told };
}

it('a program exits when its graceful shutdown is complete', () => {
  const { world, host, told } = runShutdown(5_000);
  world.simulation.control(1_000, 'stop', () => {
    host.askToStop();
  });
  world.simulation.run({ untilUs: 3_000 });
  expect(host.status).toBe('up');
  world.simulation.run({ untilUs: 10_000 });
  expect([host.status, told]).toEqual(['down', ['starts', 'is asked', 'ends']]);
  expect(world.simulation.failures).toEqual([]);
});

it('a paused program receives SIGTERM when it resumes', () => {
  const { world, host, told } = runShutdown(1_000);
  world.simulation.control(1_000, 'pause, stop', () => {
    host.pause();
    host.askToStop();
  });
  world.simulation.control(5_000, 'resume', () => {
    host.resume();
  });
  world.simulation.run({ untilUs: 4_000 });
  expect(told).toEqual(['starts']);
  world.simulation.run({ untilUs: 10_000 });
  expect([host.status, told]).toEqual(['down', ['starts', 'is asked', 'ends']]);
});
