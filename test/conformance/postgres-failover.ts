import { join } from 'node:path';

import { postgres } from '../../src/api/services.ts';
import { runServices } from '../services/define/run-services.ts';

export const entry = join(import.meta.dirname, 'programs/postgres-failover.cjs');
/** The number of random writes before and after the failover. The recordings have the default. */
export const STATEMENTS = process.env['SEQUENCES'] ?? '20';

/** How a real primary is shut down, and the fault that corresponds to it. */
export const FAILOVERS = [
  ['a planned failover', 'fast', { kind: 'failover', target: 'db' }],
  ['a crash of the primary', 'immediate', { kind: 'kill', target: 'db1', for: '10s' }],
] as const;

export const nameRecording = (shutdownMode: string): string =>
  `postgres-failover-${shutdownMode}-15`;

export async function runSimulated(fault: object): Promise<string[]> {
  const env = { FIRST_URL: 'postgres://postgres@db1', SECOND_URL: 'postgres://postgres@db2' };
  let logs: readonly { readonly text: string }[] = [];
  await runServices(
    {
      services: {
        db: postgres({ server: true, replicas: 1 }),
        app: { entry, env: { ...env, STATEMENTS } },
      },
      duration: '120s',
      faults: [{ id: 'f1', at: '60s', ...fault }] as never,
    },
    {
      trace: 'full',
      prepare: (world) => {
        logs = world.logs;
      },
    },
  );
  return logs.map(({ text }) => text);
}
