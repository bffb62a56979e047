import { expect, test } from 'vitest';

import { mongodb, postgres } from '../../src/api/services.ts';
import type { NodeBuilder } from '../../src/scenario/model/node-source.ts';
import { define, listProblems, runSeed } from '../services/lifecycle/support.ts';

const entry = new URL('programs/seed-job.cjs', import.meta.url);

test.for<[string, string, () => NodeBuilder]>([
  ['PostgreSQL', 'postgres', () => postgres({ server: true })],
  ['PGlite', 'postgres', () => postgres()],
  ['MongoDB', 'mongodb', () => mongodb()],
])('every run starts from what a job left in %s', async ([, kind, createServer]) => {
  const seen: unknown[] = [];
  const createSubject = () =>
    define({
      services: { db: createServer(), seed: { entry, argv: [kind], job: true, dependsOn: ['db'] } },
      async client({ sql, mongodb: find, wait }) {
        const read = () =>
          kind === 'mongodb' ? find('db', 'test.item', {}) : sql('db', 'select * from item');
        await wait('300ms');
        seen.push(await read());
        if (kind !== 'mongodb') await sql('db', "insert into item (value) values ('from a run')");
      },
      faults: [{ at: '100ms', kind: 'power-loss', target: 'db', for: '100ms' }],
    });
  const subject = await createSubject();
  await runSeed(subject, '1');
  // This simulation shares the engine, and must neither see nor replace the saved state.
  const alone = await runSeed(await createSubject(), '2');
  const second = await runSeed(subject, '2');
  expect(listProblems(second)).toEqual({});
  expect(second.world.simulation.hosts[1]!.boots).toBe(0);
  expect(seen[0]).toHaveLength(1);
  expect(seen).toEqual([seen[0], seen[0], seen[0]]);
  expect(second.hash).toBe(alone.hash);
});
