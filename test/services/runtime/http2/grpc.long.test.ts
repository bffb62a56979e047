import { join } from 'node:path';

import { expect, test } from 'vitest';

import { serviceWorld } from '../service-world.ts';

const project = join(import.meta.dirname, '../../../packages');

async function play(): Promise<{ lines: string[]; hash: string }> {
  const entry = (name: string): { entry: string } => ({
    entry: join(project, 'programs', `${name}.cjs`),
  });
  const { simulation, hosts, log } = serviceWorld({
    project,
    guard: false,
    services: { shop: entry('grpc-shop'), buyer: entry('grpc-buyer') },
  });
  simulation.control(800_000, 'kill', () => {
    hosts[0]!.crash('process-kill');
  });
  simulation.start(0, 1_400_000);
  await simulation.runAsync({ untilUs: 6_000_000 });
  expect(simulation.failures).toEqual([]);
  return {
    lines: log.map((line) => line.split(' ').slice(2).join(' ')),
    hash: simulation.trace.hash(),
  };
}

test('gRPC works with deadlines and streams, and the client reconnects after the server is killed', async () => {
  const { lines, hash } = await play();
  expect(lines.slice(0, 8)).toEqual([
    '2 apples for me 1 one',
    'NOT_FOUND',
    'DEADLINE_EXCEEDED',
    'news 1',
    'news 2',
    'news 3',
    '1 pears for me 2 one',
    '1 pears for me 3 one',
  ]);
  const after = lines.slice(8);
  expect(after).toContain('UNAVAILABLE');
  // The restarted server has lost its order counter.
  expect(after.slice(after.lastIndexOf('UNAVAILABLE') + 1)).toContain('1 pears for me 1 one');
  expect((await play()).hash).toBe(hash);
});
