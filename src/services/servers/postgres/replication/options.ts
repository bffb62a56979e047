/** The options of `postgres()` that concern replication. */
export interface ReplicationOptions {
  /**
   * The number of read replicas, which need `server`. Under the name `db`, the nodes are db1, db2
   * and so on. `db` leads to the primary, and `db-replica` to the replicas.
   */
  readonly replicas?: number;
  /** The time until a commit is visible on the replicas, or a range. Defaults to `[1, 50]`. */
  readonly replicationLagMs?: number | readonly [min: number, max: number];
  /**
   * What a commit waits for. With `local` (the default), a failover can lose commits. With `on`,
   * the replicas must have received it, and with `remote_apply` they must also have replayed it.
   */
  readonly synchronousCommit?: 'local' | 'on' | 'remote_apply';
  /** How long the primary must be unavailable before a replica is promoted. Defaults to 3000. */
  readonly failoverAfterMs?: number;
  /** How long the name still leads to the old primary after a failover. Defaults to 0. */
  readonly dnsTtlMs?: number;
}

export interface ReplicationSettings {
  readonly lagUs: readonly [min: number, max: number];
  readonly synchronousCommit: NonNullable<ReplicationOptions['synchronousCommit']>;
  readonly failoverAfterUs: number;
  readonly dnsTtlUs: number;
}

export function toReplicationSettings({
  replicationLagMs: lagMs = [1, 50],
  synchronousCommit = 'local',
  failoverAfterMs = 3_000,
  dnsTtlMs = 0,
}: ReplicationOptions): ReplicationSettings {
  const toUs = (ms: number): number => Math.round(ms * 1_000);
  const range = [lagMs].flat();
  return {
    lagUs: [toUs(Math.min(...range)), toUs(Math.max(...range))],
    synchronousCommit,
    failoverAfterUs: toUs(failoverAfterMs),
    dnsTtlUs: toUs(dnsTtlMs),
  };
}
