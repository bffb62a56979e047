import { join } from 'node:path';

import { expect, test } from 'vitest';

import { postgres } from '../../src/api/services.ts';
import { runServices } from '../services/define/run-services.ts';

const project = import.meta.dirname;

test('a replica starts from the data of a job, keeps a snapshot, and reports a conflict', async () => {
  const entry = join(project, 'programs/replica-snapshot.cjs');
  const services = {
    db: postgres({ server: true, replicas: 1 }),
    migrate: { entry, argv: ['migrate'], job: true, dependsOn: ['db'] },
    app: { entry, dependsOn: ['migrate'] },
  };
  const first = await runServices({ services, duration: '5s' }, { trace: 'full' });
  const second = await runServices({ services, duration: '5s' }, { trace: 'full' });
  expect(first.world.logs.map(({ text }) => text).filter((text) => /^\d$/.test(text))).toEqual([
    '0',
    '0',
    '1',
  ]);
  expect(first.unsupported[0]?.feature).toBe('a recovery conflict');
  expect(second.hash).toBe(first.hash);
});

test('target_session_attrs finds the primary before and after a failover', async () => {
  const { world } = await runServices(
    {
      services: {
        db: postgres({ server: true, replicas: 1 }),
        app: { entry: join(project, 'programs/session-attrs.mjs') },
      },
      duration: '5s',
      faults: [{ id: 'f1', kind: 'failover', target: 'db', at: '1s' }],
    },
    { trace: 'full' },
  );
  expect(world.logs.map(({ text }) => text)).toEqual(['off on', 'off on']);
});
