import { expect, test } from 'vitest';

import { postgres } from '../../src/api/services.ts';
import { listFailed, runAdapter } from '../services/adapters/run-adapter.ts';

const schema = `CREATE TABLE decision (id text PRIMARY KEY, verb text);
  CREATE TABLE account (id text PRIMARY KEY, balance int CHECK (balance >= 0));
  INSERT INTO account VALUES ('x', 100), ('y', 100), ('z', 100)`;
const db = postgres({ server: true, schema });

const run = (RECOVERS: string) =>
  runAdapter({
    services: { db },
    adapter: {
      contract: 'transactions',
      entry: new URL('prepared-coordinator.mjs', import.meta.url),
      timeout: '300ms',
      isolation: 'none',
      env: { RECOVERS },
    },
    clients: 1,
    duration: '500ms',
    liveness: '3s',
    network: { latency: '10ms' },
    workload: { mix: { transfer: 1 }, think: ['1ms', '1ms'] },
    faults: [{ kind: 'power-loss', target: 'db', at: '200ms', for: '100ms' }],
  });

test('two-phase commit on PostgreSQL survives a power loss only with recovery', async () => {
  expect(listFailed(await run('yes'))).toEqual([]);
  const { properties } = await run('no');
  expect(
    properties.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name),
  ).toContain('transactions-end');
});
