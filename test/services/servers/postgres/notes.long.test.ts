import { expect, test } from 'vitest';

import { postgres } from '../../../../src/api/services.ts';
import { runServices } from '../../define/run-services.ts';

test.for([
  ['set statement_timeout = 100; select 1', ['statement-timeout']],
  ["select set_config('statement_timeout', '1s', false)", ['statement-timeout']],
  ['set statement_timeout = 0; set lock_timeout = 100', []],
  ['set synchronous_commit to off', ['asynchronous-commit']],
  ['set synchronous_commit = on', []],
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
