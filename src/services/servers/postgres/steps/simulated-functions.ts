import { withSimulatedTime, withSimulatedTimeouts } from '../sessions/rewrite-sql.ts';
import { raiseEvent, replaceFunction, SESSION_FUNCTIONS } from '../sessions/session-functions.ts';

/**
 * Reads a line of a backend's file: 1 is the transaction's start time, 2 the statement's, 3 the
 * current time, 4 the simulated process ID, and 5 the number of sleeps that have ended.
 */
const readLine = (line: number, pid = 'host_pg_backend_pid()'): string =>
  `splitbrain_read(${pid}, ${line})`;

const TIMES = { now: 1, transaction_timestamp: 1, statement_timestamp: 2, clock_timestamp: 3 };
const KEYWORD_TYPES = {
  current_timestamp: 'timestamptz',
  localtimestamp: 'timestamp',
  current_time: 'timetz',
  localtime: 'time',
  current_date: 'date',
};

const defineTime = ([name, line]: [string, number]): string =>
  replaceFunction(
    name,
    '',
    `() returns timestamptz language sql ${line === 3 ? 'volatile' : 'stable'} parallel safe as
    $$ select coalesce(${readLine(line)}, '2026-01-01 00:00+00')::timestamptz $$`,
  );

const defineKeyword = ([name, type]: [string, string]): string =>
  `create function pg_catalog."${name}"(digits int default 6) returns ${type} language sql stable as
  $$ select to_timestamp(round(extract(epoch from now())::numeric, digits))::${type} $$;`;

/** Replaces a view with one that shows simulated process IDs, and only the clients' backends. */
const defineView = (name: string): string => `
  alter view pg_catalog.${name} rename to host_${name};
  do $$ begin execute (
    select format('create view pg_catalog.${name} as select %s from host_${name} where splitbrain_pid(pid) is not null order by splitbrain_pid(pid)',
      string_agg(case attname when 'pid' then 'splitbrain_pid(pid) as pid' else quote_ident(attname) end, ', ' order by attnum))
    from pg_attribute where attrelid = 'host_${name}'::regclass and attnum > 0); end $$;
  grant select on pg_catalog.${name} to public;`;

/**
 * SQL that replaces the server's time, process and UUID functions with deterministic ones.
 * `random()` is seeded with `setseed`.
 */
export const HOST_FUNCTIONS = `
  set allow_system_table_mods = on;
  create function pg_catalog.splitbrain_read(int, int) returns text language sql security definer as
  $$ select split_part(pg_read_file('clocks/' || $1, 0, 200, true), e'\\n', $2) $$;
  create function pg_catalog.splitbrain_pid(int) returns int language sql as
  $$ select ${readLine(4, '$1')}::int $$;
  ${replaceFunction('pg_backend_pid', '', '() returns int language sql stable as $$ select splitbrain_pid(host_pg_backend_pid()) $$')}
  ${Object.entries(TIMES).map(defineTime).join('\n')}
  ${Object.entries(KEYWORD_TYPES).map(defineKeyword).join('\n')}
  ${replaceFunction('timeofday', '', `() returns text language sql as $$ select to_char(clock_timestamp(), 'Dy Mon DD HH24:MI:SS.US YYYY TZ') $$`)}
  ${['pg_stat_activity', 'pg_locks'].map(defineView).join('\n')}
  create function pg_catalog.splitbrain_is_backend(int) returns boolean language sql as
  $$ select pg_stat_clear_snapshot(); select exists (select from pg_stat_activity where pid = $1) $$;
  ${replaceFunction(
    'pg_blocking_pids',
    'int',
    `(int) returns int[] language sql as $$ select array(select splitbrain_pid(holder)
      from host_pg_stat_activity, unnest(host_pg_blocking_pids(pid)) holder where splitbrain_pid(pid) = $1 order by 1) $$`,
  )}
  ${replaceFunction(
    'pg_sleep',
    'float8',
    `(float8) returns void strict language plpgsql as $$
    declare ended text := ${readLine(5)};
    begin
      if $1 <= 0 or ended is null then return; end if;
      ${raiseEvent("'sleep', ceil($1 * 1e6)::bigint")}
      while ${readLine(5)} = ended loop perform host_pg_sleep(0.002); end loop;
    end $$`,
  )}
  ${SESSION_FUNCTIONS}
  ${replaceFunction(
    'gen_random_uuid',
    '',
    `() returns uuid language sql volatile as
    $$ select overlay(overlay(md5(random()::text || random()::text) placing '4' from 13) placing '8' from 17)::uuid $$`,
  )}
  reset allow_system_table_mods;`;

export const rewriteSchema = (sql: string): string => withSimulatedTime(withSimulatedTimeouts(sql));
