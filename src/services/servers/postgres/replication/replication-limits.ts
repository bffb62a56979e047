/** Matches SQL that administers replication, which the simulation does itself. */
const ADMINISTRATION =
  /\b(pg_promote|pg_wal_replay_(?:pause|resume)|pg_(?:create_\w+|drop)_replication_slot|pg_replication_slots)\b/i;
/** Matches `SET`, `ALTER ... SET` and `set_config()`. */
const COMMIT_LEVEL = /\bsynchronous_commit["']?\s*(?:=|,|to\b)/i;

interface UnsupportedSql {
  readonly feature: string;
  readonly advice: string;
}

/** Without a synchronous standby, a session's `synchronous_commit` does not affect replication. */
export function findUnsupportedSql(sql: string, isSynchronous: boolean): UnsupportedSql | null {
  const name = ADMINISTRATION.exec(sql)?.[1];
  if (name !== undefined)
    return {
      feature: `${name.toLowerCase()} with replicas`,
      advice: 'Use the failover fault, partitions and replicationLagMs to control replication.',
    };
  if (isSynchronous && COMMIT_LEVEL.test(sql))
    return {
      feature: 'its own synchronous_commit',
      advice: 'The synchronousCommit option sets it for all sessions.',
    };
  return null;
}
