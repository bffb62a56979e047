import { expect, test } from 'vitest';

import { postgres } from '../../../../src/api/services.ts';
import { runServices } from '../../define/run-services.ts';

test.for([
  ['set statement_timeout = 100; select 1', ['statement-timeout']],
  ["select set_config('statement_timeout', '1s', false)", ['statement-timeout']],
  ['set statement_timeout = 0; set lock_timeout = 100', []],
] as const)('%s gives the notes %j', async ([text, kinds]) => {
  const { notes, failures } = await runServices({
    services: { db: postgres({ server: true }) },
    async client({ sql }) {
      await sql('db', text);
    },
  });
  expect(failures).toEqual([]);
  expect(notes.map(({ kind }) => kind)).toEqual(kinds);
});

test.for([
  ['set synchronous_commit to off', '', 'kill', true],
  ['set synchronous_commit to off', '', 'stop', false],
] as const)('%s, the schema "%s" and a %s', async ([text, schema, kind, isInconclusive]) => {
  const { properties } = await runServices({
    services: { db: postgres({ schema }) },
    faults: [{ at: '1s', kind, target: 'db', for: '500ms' }],
    async client({ sql }) {
      await sql('db', text);
    },
  });
  const gaps = properties.filter(({ verdict }) => verdict === 'vacuous');
  expect(gaps.map(({ sentence }) => sentence)).toEqual(
    isInconclusive ? [expect.stringContaining('db crashed with synchronous_commit off')] : [],
  );
});
