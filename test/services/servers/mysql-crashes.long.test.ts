import { expect, test } from 'vitest';

import { mysql } from '../../../src/api/services.ts';
import { runServices } from '../define/run-services.ts';

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const SAFE_TABLES = `create table a (id int); create table b (id int) engine = memory;
  create table c (id int) engine = aria; create view d as select 1; create sequence e`;
const UNSAFE_TABLES = `create table f (id int) engine = myisam; create table g (id int not null) engine = csv;
  create table h (id int) engine = aria transactional = 0; create table i (id int) engine = aria row_format = fixed`;
const FLUSH = 'set global innodb_flush_log_at_trx_commit';

/** Each fault follows its statements, and a restart undoes `SET GLOBAL`. */
async function listGaps(steps: readonly (readonly [sql: string, fault: string])[]) {
  const { properties, failures } = await runServices({
    services: { db: mysql({ schema: SAFE_TABLES }) },
    duration: `${steps.length + 1}s`,
    faults: steps.map(([, kind], at) => ({ at: `${at + 1}s`, kind, target: 'db', for: '100ms' })),
    async client({ sql }) {
      await sleep(500);
      for (const [text] of steps) {
        for (const statement of text.split(';')) await sql('db', statement);
        await sleep(1_000);
      }
    },
  });
  expect(failures).toEqual([]);
  return properties.flatMap(({ verdict, sentence, because }) =>
    verdict === 'vacuous' ? [sentence, ...because] : [],
  );
}

test('a restart that a real server survives leaves a run conclusive', async () => {
  const gaps = await listGaps([
    [`${FLUSH} = 2`, 'kill'],
    [`${FLUSH} = 1`, 'power-loss'],
    [`${FLUSH} = 0; ${UNSAFE_TABLES}`, 'stop'],
  ]);
  expect(gaps).toEqual([]);
});

test.for([
  [`${FLUSH} = 0`, 'kill', 'innodb_flush_log_at_trx_commit relaxed'],
  [UNSAFE_TABLES, 'kill', 'crash-safe: f (MyISAM), g (CSV), h (Aria), i (Aria).'],
] as const)('%s and a %s make a run inconclusive', async ([text, fault, reason]) => {
  expect(await listGaps([[text, fault]])).toEqual([expect.stringContaining(reason)]);
});

test('KILL is not sent to the real server, whose connections have other IDs', async () => {
  const { unsupported } = await runServices({
    services: { db: mysql({ schema: SAFE_TABLES }) },
    async client({ sql }) {
      await sql('db', "select '; kill 1'");
      await sql('db', '/* stuck */ kill query 1').catch(() => undefined);
    },
  });
  expect(unsupported.map(({ feature }) => feature)).toEqual(['KILL (MySQL)']);
});
