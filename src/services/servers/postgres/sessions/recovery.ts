// Overview: What a restart does to the data. The engine keeps running through a simulated crash,
// because real recovery depends on how much WAL the server has flushed in real time.

/** Runs PL/pgSQL as the superuser and without triggers, whatever the schema has configured. */
const runAsServer = (code: string): string => `
  begin read write;
  set local session authorization default;
  set local role none;
  set local session_replication_role = replica;
  do $$ declare one record; begin ${code} end $$;
  commit;
  discard sequences;`;

/** These locks outlast a restart, which must not wait for them. */
const PREPARED_LOCKS = `select from pg_lock_status() where pid is null and mode <> 'SIReadLock'`;

export const HAS_PREPARED_UNLOGGED = `exists (${PREPARED_LOCKS}
  and relation in (select oid from pg_class where relpersistence = 'u'))`;

/** `position` is an expression for the new `last_value`. `setval` also sets `log_cnt` to 0. */
const moveSequences = (position: string): string => `
  for one in select seqrelid::regclass as name, seqincrement from pg_sequence
    join pg_class on oid = seqrelid where relpersistence = 'p'
    and not exists (${PREPARED_LOCKS} and relation = seqrelid and mode in ('ShareRowExclusiveLock', 'AccessExclusiveLock'))
    order by oid
  loop
    execute format('select setval($1, ${position}) from %s where log_cnt > 0 and is_called', one.name)
    using one.name, one.seqincrement;
  end loop;`;

/** A partition that a logged table references cannot be truncated. */
const RESET_UNLOGGED = `
  if ${HAS_PREPARED_UNLOGGED} then return; end if;
  for one in select oid::regclass as name, relispartition from pg_class
    where relpersistence = 'u' and relkind = 'r' order by oid
  loop
    execute format(case when one.relispartition then 'delete from only %s' else 'truncate only %s cascade' end, one.name);
  end loop;
  perform setval(oid, seqstart, false) from pg_sequence join pg_class on oid = seqrelid
  where relpersistence = 'u';`;

/** After a checkpoint, a crash skips no values of a sequence until it is used again. */
export const CHECKPOINT_SQL = runAsServer(moveSequences('last_value'));

/** The WAL has each sequence `log_cnt` values ahead, and nothing of unlogged relations. */
const CRASH_SQL = runAsServer(moveSequences('last_value + log_cnt * $2') + RESET_UNLOGGED);

export const getRestartSql = (isClean: boolean): string => (isClean ? CHECKPOINT_SQL : CRASH_SQL);
