import { getMessageType, readField } from '../../../wire/index.ts';

/** The SQLSTATE of the messages in which a replaced function tells the simulator what to do. */
export const EVENT_CODE = 'SB000';

/** PL/pgSQL that sends an event. INFO ignores `client_min_messages`. */
export const raiseEvent = (words: string): string =>
  `raise info using errcode = '${EVENT_CODE}', message = concat_ws(' ', ${words});`;

/** Returns the words of an event, or null for any other message. */
export function readEvent(one: Buffer): string[] | null {
  return getMessageType(one) === 'N'
    ? readEventFields(readField(one, 'C'), readField(one, 'M'))
    : null;
}

export const readEventFields = (code: string, text: string): string[] | null =>
  code === EVENT_CODE ? text.split(' ') : null;

/** SQL that renames a built-in function to `host_NAME` and defines another in its place. */
export const replaceFunction = (name: string, types: string, definition: string): string =>
  `alter function pg_catalog.${name}(${types}) rename to host_${name};
  create function pg_catalog.${name}${definition};`;

/**
 * SQL for a `clock_timestamp()` that advances by at least 1 µs with each call. `clock` is an
 * expression for the node's time, which stands still during a statement.
 */
export const defineClock = (clock: string): string => `
  ${replaceFunction(
    'clock_timestamp',
    '',
    `() returns timestamptz language plpgsql as $$
    declare
      base int8 := extract(epoch from ${clock}) * 1000000;
      previous int8[] := nullif(pg_catalog.current_setting('splitbrain.clock', true), '');
      result int8 := greatest(base, case when base >= previous[1] then previous[2] end) + 1;
    begin
      perform pg_catalog.set_config('splitbrain.clock', array[base, result]::text, false);
      return to_timestamp(result / 1000000) + result % 1000000 * interval '1 microsecond';
    end $$`,
  )}
  ${replaceFunction('timeofday', '', `() returns text language sql as $$ select to_char(clock_timestamp(), 'Dy Mon DD HH24:MI:SS.US YYYY TZ') $$`)}`;

/** The setting in which each login passes the server's start time, in µs since the Unix epoch. */
export const START_SETTING = 'splitbrain.started_us';

const signal = (action: string): string => `returns boolean strict language plpgsql as $$ begin
  if not splitbrain_is_backend($1) then
    raise warning 'PID % is not a PostgreSQL backend process', $1;
    return false;
  end if;
  ${raiseEvent(`'${action}', $1`)}
  if $1 = pg_backend_pid() then
    raise query_canceled using message = 'canceling statement due to user request';
  end if;
  return true;
end $$`;

/**
 * SQL for the functions that both engines replace. The engine defines `splitbrain_is_backend(pid)`.
 * Helpers are in system schemas, which migration tools neither list nor drop.
 */
export const SESSION_FUNCTIONS = `
  -- The real setting validates and formats the value. The SET clause restores it on return.
  create function information_schema.current_setting(text, boolean default false) returns text
  language sql set lock_timeout = 0 as $$
    select pg_catalog.set_config('lock_timeout', coalesce(nullif(pg_catalog.current_setting($1, true), ''),
      case $1 when 'splitbrain.deadlock_timeout' then '1s' else '0' end), true) $$;
  create function information_schema.set_config(text, text, boolean) returns text language plpgsql as $$ begin
    perform pg_catalog.set_config($1, $2, $3);
    return information_schema.current_setting($1);
  end $$;
  ${replaceFunction(
    'pg_postmaster_start_time',
    '',
    `() returns timestamptz language sql stable as $$ select coalesce(
      to_timestamp(nullif(pg_catalog.current_setting('${START_SETTING}', true), '')::float8 / 1e6), now()) $$`,
  )}
  ${replaceFunction('pg_conf_load_time', '', '() returns timestamptz language sql stable as $$ select pg_postmaster_start_time() $$')}
  ${replaceFunction('pg_cancel_backend', 'int', `(pid int) ${signal('cancel')}`)}
  alter function pg_catalog.pg_terminate_backend rename to host_pg_terminate_backend;
  create function pg_catalog.pg_terminate_backend(pid int, timeout bigint default 0) ${signal('terminate')};
  ${replaceFunction('pg_sleep_for', 'interval', `(interval) returns void language plpgsql as $$ begin perform pg_sleep(extract(epoch from $1)); end $$`)}
  ${replaceFunction('pg_sleep_until', 'timestamptz', `(timestamptz) returns void language plpgsql as $$ begin perform pg_sleep_for($1 - clock_timestamp()); end $$`)}`;
