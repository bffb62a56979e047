import { chmodSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, expect, test, vi } from 'vitest';

import { mysql } from '../../../src/services/servers/mysql/index.ts';
import { postgres } from '../../../src/services/servers/postgres/index.ts';
import type { Server } from '../../../src/services/servers/server.ts';
import { SimulatorLimits } from '../../../src/sim/engine/limits.ts';
import { serviceWorld } from '../runtime/service-world.ts';

type Statement = string | readonly [sql: string, values: readonly string[]];

/** The project in which pg and mysql2 are installed. */
const project = join(import.meta.dirname, '../../conformance');
const folder = mkdtempSync(join(tmpdir(), 'splitbrain-isolation-'));
const [input, output] = [join(folder, 'input'), join(folder, 'output')];
chmodSync(folder, 0o777);
writeFileSync(input, '7\n');
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Records the rejections without ending the run, so that one server handles many statements. */
async function run(db: Server, statements: readonly Statement[], env = {}) {
  const reject = vi.spyOn(SimulatorLimits.prototype, 'reject').mockReturnValue();
  const { simulation, log } = serviceWorld({
    project,
    guard: false,
    servers: { db },
    services: {
      app: {
        entry: join(project, 'programs/sql-statements.cjs'),
        env: { STATEMENTS: JSON.stringify(statements), ...env },
      },
    },
  });
  await simulation.runAsync({ untilUs: 20_000_000 });
  const refused = reject.mock.calls.map(([{ feature }]) => feature);
  reject.mockRestore();
  expect(simulation.failures).toEqual([]);
  expect(readdirSync(folder)).toEqual(['input']);
  const results = log
    .flatMap((line) => / result (.*)/.exec(line)?.[1] ?? [])
    .map((text) => JSON.parse(text) as Record<string, unknown>);
  return { refused, results, notes: simulation.limits.notes.map(({ kind }) => kind) };
}

const schema = 'create table t (n int)';
const ENGINES = [{ server: true }, { server: false }];

test.each(ENGINES)('PostgreSQL refuses files and programs (%o)', async ({ server }) => {
  const attempts: [string, string][] = [
    [`copy (select 1) to '${output}'`, 'COPY to a file'],
    [`/* /* */ ' */ COPY t FROM $f$${input}$f$`, 'COPY from a file'],
    [`copy t to program 'cat > ${output}'`, 'COPY with a program'],
    [`do 'begin if true then copy t to ''${output}''; end if; end'`, 'COPY to a file'],
    [`do $$ begin copy t to '${output}'; exception when others then end $$`, 'COPY to a file'],
    [`select pg_read_file('${input}')`, 'pg_read_file'],
    [`select * from pg_ls_dir('${folder}')`, 'pg_ls_dir'],
    [`select lo_import('${input}')`, 'lo_import'],
    [`select lo_export(lo_create(0), '${output}')`, 'lo_export'],
    ["alter system set archive_command = 'true'", 'ALTER SYSTEM'],
    [`create tablespace s location '${folder}'`, 'CREATE TABLESPACE'],
    [`create subscription s connection 'host=${folder}' publication p`, 'CREATE SUBSCRIPTION'],
  ];
  if (server)
    attempts.push(
      [`do $$ begin execute format('copy t to %L', '${output}'); end $$`, 'COPY to a file'],
      [
        `create procedure run(q text) language plpgsql as $$ begin execute q; end $$;
        call run('copy t from ''${input}''')`,
        'COPY from a file',
      ],
      [`create extension dblink; select dblink_connect('host=${folder}')`, 'dblink_connect'],
      [
        `create extension file_fdw; create server s foreign data wrapper file_fdw;
        create foreign table f (n int) server s options (filename '${input}'); table f`,
        'a foreign table',
      ],
      ['create language other handler plpgsql_call_handler', 'an untrusted language'],
    );
  else attempts.push([`do $$ begin execute 'copy t to program ''true'''; end $$`, 'COPY']);
  const { refused } = await run(
    postgres({ schema, server }),
    attempts.map(([sql]) => sql),
  );
  expect(refused).toEqual(attempts.map(([, feature]) => expect.stringContaining(feature)));
});

test.each(ENGINES)('PostgreSQL runs migrations and keeps their text (%o)', async ({ server }) => {
  const body = `begin execute 'select 1' || '' from t; copy t to '${output}'; return localtime; end`;
  const misspelled = "select current_date, 'é', current_setting('lock_timeout'), nothing";
  const { refused, results } = await run(postgres({ schema, server }), [
    'create extension pgcrypto; create role admin superuser',
    `create function f() returns time language plpgsql as $$${body}$$;
    select prosrc from pg_proc where proname = 'f'`,
    `select $$current_date$$ a, $x$set lock_timeout$x$ b, $$it's$$ c, 'localtime' d`,
    `create table d (at timestamptz default current_timestamp(3));
    select column_default from information_schema.columns where table_name = 'd'`,
    misspelled,
  ]);
  expect(refused).toEqual([]);
  expect(results).toEqual([
    {},
    { prosrc: body },
    { a: 'current_date', b: 'set lock_timeout', c: "it's", d: 'localtime' },
    { column_default: 'CURRENT_TIMESTAMP(3)' },
    { error: '42703', position: String(misspelled.indexOf('nothing') + 1) },
  ]);
});

test.each(ENGINES)("PostgreSQL does not read the host's clock (%o)", async ({ server }) => {
  const checks: Statement[] = [
    "select 'today' = current_date and 'Tomorrow 10:00'::timestamp = current_date + interval '34h' as ok",
    "select age(current_date) = '0' and cast('now' as timestamptz) = now() and 'now' = localtime as ok",
    ['select $1::date = current_date and $2::text = $$today$$ as ok', ['now', 'today']],
    "select '{yesterday}'::date[] = array[current_date - 1] and now() < '2026-01-02' as ok",
    `create function day() returns date language plpgsql as
    $$ declare d date; begin execute 'select current_date' into d; return d; end $$;
    select day() = now()::date as ok`,
    "select pg_postmaster_start_time() between now() - interval '1 min' and now() as ok",
    'select count(distinct clock_timestamp()) = 9 as ok from generate_series(1, 9)',
  ];
  if (server)
    checks.push(`begin; select pg_sleep(2);
      select clock_timestamp() - xact_start between '2s' and '3s' and backend_start < xact_start as ok
      from pg_stat_activity`);
  const { results } = await run(postgres({ schema, server }), checks);
  expect(results).toEqual(checks.map(() => ({ ok: true })));
});

test.each(ENGINES)('PostgreSQL refuses host access in a schema (%o)', async ({ server }) => {
  const db = postgres({ schema: `${schema}; copy t from '${input}'`, server });
  expect((await run(db, [])).refused).toEqual(['COPY from a file']);
});

test('MariaDB refuses files, plugins and replication', async () => {
  const attempts: [string, string][] = [
    [`select 1 into outfile '${output}'`, 'OUTFILE'],
    [`load data infile '${input}' into table t`, 'LOAD DATA'],
    [`create procedure p() select 1 into dumpfile '${output}'; call p()`, 'OUTFILE'],
    [`execute immediate concat('select 1 into out', 'file "${output}"')`, 'OUTFILE'],
    [`select load_file('${input}')`, 'LOAD_FILE'],
    [`create table d (n int) data directory = '${folder}'`, 'DATA DIRECTORY'],
    ["install soname 'ha_federatedx'", 'plugin'],
    ['create table f (n int) engine = federated', 'FEDERATED'],
    ["change master to master_user = 'x'", 'CHANGE MASTER'],
    [`set global general_log_file = '${output}', global general_log = 1`, 'log file'],
  ];
  // The server blocks what the text does not show.
  const hidden = [
    `execute immediate concat('select load_', 'file("${input}") as text')`,
    `execute immediate concat('create table h (n int) data ', 'directory = "${folder}"')`,
    `execute immediate concat('change ', 'master to master_user = "x"')`,
    "select 'load_file(' as text",
  ];
  const statements = [...hidden, ...attempts.map(([sql]) => sql)];
  const { refused, results } = await run(mysql({ schema }), statements, { KIND: 'mysql' });
  expect(refused).toEqual(attempts.map(([, feature]) => expect.stringContaining(feature)));
  expect(results[0]).toEqual({ text: null });
  expect(results[2]).toHaveProperty('error');
  expect(results[3]).toEqual({ text: 'load_file(' });
});
