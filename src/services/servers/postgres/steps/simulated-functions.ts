import { HOST_GUARDS, LIBRARY_GUARDS } from '../sessions/host-access.ts';
import {
  defineClock,
  raiseEvent,
  replaceFunction,
  SESSION_FUNCTIONS,
} from '../sessions/session-functions.ts';
import { DYNAMIC_SQL_FUNCTION } from './dynamic-sql.ts';
import { CANCEL_ERROR_FUNCTION } from './cancel-errors.ts';
import { PREPARED_VIEW } from './prepared-transactions.ts';

/**
 * Reads a line of a backend's file: 1 is the transaction's start time, 2 the statement's, 3 the
 * current time, 4 the simulated process ID, 5 the number of sleeps that have ended, and 6 the
 * time of the login.
 */
const readLine = (line: number, pid = 'host_pg_backend_pid()'): string =>
  `splitbrain_read(${pid}, ${line})`;

/** A placeholder for the time in the session that loads the schema, which has no file. */
export const SCHEMA_DATE = '<schema date>';

/** Calls the built-in parser directly, because the replaced one may ask for the time. */
const readTime = (line: number, pid?: string): string =>
  `timestamptz_in(textout(coalesce(${readLine(line, pid)}, '${SCHEMA_DATE}')), 0, -1)`;

const TIMES = { now: 1, transaction_timestamp: 1, statement_timestamp: 2 };
/** The columns of the replaced views that hold a time, with their lines. */
const TIME_COLUMNS = {
  xact_start: 1,
  query_start: 2,
  waitstart: 2,
  state_change: 3,
  backend_start: 6,
};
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
    `() returns timestamptz language sql stable parallel safe as $$ select ${readTime(line)} $$`,
  );

const defineKeyword = ([name, type]: [string, string]): string =>
  `create function pg_catalog."${name}"(digits int default 6) returns ${type} language sql stable as
  $$ select to_timestamp(round(extract(epoch from now())::numeric, digits))::${type} $$;`;

/**
 * Replaces a type's input function, which reads the host's clock for 'now' and 'today'. This covers
 * literals, parameters, casts, arrays and COPY. Only a catalog update can give it a cstring argument.
 */
function defineInput(type: string): string {
  const words = type === 'time' || type === 'timetz' ? 'now' : 'now|today|tomorrow|yesterday';
  const rest = type === 'date' ? '' : ', $2, $3';
  return `set check_function_bodies = off;
  create function pg_catalog.splitbrain_${type}_in(text, oid, int) returns ${type} strict stable language sql as $$
    select pg_catalog.${type}_in(case when pg_catalog.textin($1) ~* '${words}'
      then pg_catalog.textout(pg_catalog.splitbrain_resolve(pg_catalog.textin($1), '${words}')) else $1 end${rest}) $$;
  reset check_function_bodies;
  update pg_proc set proargtypes = (select proargtypes from pg_proc where proname = 'timestamp_in')
  where proname = 'splitbrain_${type}_in';
  update pg_type set typinput = 'splitbrain_${type}_in'::regproc where oid = '${type}'::regtype;`;
}

const RESOLVE_FUNCTION = `
  create function pg_catalog.splitbrain_resolve(text, text) returns text stable language plpgsql as $$
  declare word text := substring(lower($1) from '(?<![a-z/_])(?:' || $2 || ')(?![a-z])');
  begin
    if word is null then return $1; end if;
    return regexp_replace($1, word, case word when 'now' then to_char(now(), 'YYYY-MM-DD HH24:MI:SS.USTZH:TZM')
      else to_char(now()::date + case word when 'today' then 0 when 'tomorrow' then 1 else -1 end, 'YYYY-MM-DD') end, 'i');
  end $$;`;

const defineAge = (type: string): string =>
  `create or replace function pg_catalog.age(${type}) returns interval strict stable language sql as
  $$ select pg_catalog.age(pg_catalog.now()::date::${type}, $1) $$;`;

const TIME_CASES = Object.entries(TIME_COLUMNS).map(
  ([column, line]) =>
    `when '${column}' then $column$case when ${column} is not null then ${readTime(line, 'pid')} end as ${column}$column$`,
);

/** Replaces a view with one that shows simulated process IDs and times, and only the clients' backends. A prepared transaction has no process. */
const defineView = (name: string): string => `
  alter view pg_catalog.${name} rename to host_${name};
  do $$ begin execute (
    select format('create view pg_catalog.${name} as select %s from host_${name} where pid is null or splitbrain_pid(pid) is not null order by splitbrain_pid(pid)',
      string_agg(case attname when 'pid' then 'splitbrain_pid(pid) as pid' ${TIME_CASES.join(' ')} else quote_ident(attname) end, ', ' order by attnum))
    from pg_attribute where attrelid = 'host_${name}'::regclass and attnum > 0); end $$;
  grant select on pg_catalog.${name} to public;`;

/** Replaces `uuid_generate_v4()`, TypeORM's default for ids, when its extension is created. */
const UUID_TRIGGER = `
  create function pg_catalog.splitbrain_seed_uuids() returns event_trigger language plpgsql
  security definer set search_path = pg_catalog as $$ begin
    update pg_proc set prolang = (select oid from pg_language where lanname = 'sql'), probin = null,
      prosrc = 'select pg_catalog.gen_random_uuid()'
    where probin is not null and prosrc in ('uuid_generate_v4', 'pg_random_uuid');
  end $$;
  create event trigger splitbrain_seed_uuids on ddl_command_end when tag in ('CREATE EXTENSION')
  execute function splitbrain_seed_uuids();
  alter event trigger splitbrain_seed_uuids enable always;`;

/**
 * SQL that replaces the server's time, process and UUID functions with deterministic ones.
 * `random()` is seeded with `setseed`.
 */
export const HOST_FUNCTIONS = `
  set allow_system_table_mods = on;
  ${HOST_GUARDS}
  ${DYNAMIC_SQL_FUNCTION}
  create function pg_catalog.splitbrain_read(int, int) returns text language sql security definer as
  $$ select split_part(host_pg_read_file('clocks/' || $1, 0, 200, true), e'\\n', $2) $$;
  create function pg_catalog.splitbrain_pid(int) returns int language sql as
  $$ select ${readLine(4, '$1')}::int $$;
  ${replaceFunction('pg_backend_pid', '', '() returns int language sql stable as $$ select splitbrain_pid(host_pg_backend_pid()) $$')}
  ${Object.entries(TIMES).map(defineTime).join('\n')}
  ${Object.entries(KEYWORD_TYPES).map(defineKeyword).join('\n')}
  ${defineClock(readTime(3))}
  ${['timestamp', 'timestamptz'].map(defineAge).join('\n')}
  ${RESOLVE_FUNCTION}
  ${Object.values(KEYWORD_TYPES).map(defineInput).join('\n')}
  ${['pg_stat_activity', 'pg_locks'].map(defineView).join('\n')}
  create function pg_catalog.splitbrain_is_backend(int) returns boolean language sql as
  $$ select pg_stat_clear_snapshot(); select exists (select from pg_stat_activity where pid = $1) $$;
  ${replaceFunction(
    'pg_blocking_pids',
    'int',
    `(int) returns int[] language sql as $$ select array(select case holder when 0 then 0 else splitbrain_pid(holder) end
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
  create procedure pg_catalog.splitbrain_pause() language plpgsql as $$
  declare ended text := ${readLine(5)};
  begin
    ${raiseEvent("'pause'")}
    while ${readLine(5)} = ended loop perform host_pg_sleep(0.001); end loop;
  end $$;
  ${SESSION_FUNCTIONS}
  ${replaceFunction(
    'gen_random_uuid',
    '',
    `() returns uuid language sql volatile as
    $$ select overlay(overlay(md5(random()::text || random()::text) placing '4' from 13) placing '8' from 17)::uuid $$`,
  )}
  ${PREPARED_VIEW}
  ${UUID_TRIGGER}
  ${CANCEL_ERROR_FUNCTION}
  ${LIBRARY_GUARDS}
  reset allow_system_table_mods;`;
