import type { ControlPlane, MemberState } from './control-plane.ts';
import { ENTRY_BYTES } from './physical/status-functions.ts';

const FIRST_LSN = 0x300_0000;

function toLsn(position: number): string {
  return `0/${(FIRST_LSN + position * ENTRY_BYTES).toString(16).toUpperCase()}`;
}

/**
 * Returns the JSON for the functions and views of `status-functions.ts`. `replayed` is the position
 * that the member reached as a standby, or null if it has not been one since it started.
 */
export function describeStatus(
  control: ControlPlane,
  member: MemberState,
  replayed: number | null,
): string {
  const standby =
    replayed === null
      ? {}
      : {
          received: toLsn(member.isPrimary ? replayed : member.received),
          replayed: toLsn(replayed),
          replayedAtUs: findCommitTimeUs(member, replayed),
        };
  return JSON.stringify({
    ...standby,
    current: toLsn(member.received),
    senders: member.isPrimary ? describeSenders(control) : [],
    receivers: member.isPrimary ? [] : describeReceivers(control, member),
  });
}

function findCommitTimeUs({ history }: MemberState, position: number): number | null {
  for (let index = position - 1; index >= 0; index -= 1) {
    const { commit } = history[index]!;
    if (commit !== null) return commit.wallUs;
  }
  return null;
}

/** The rows of `pg_stat_replication`. */
function describeSenders({ replicas, primary, simulation }: ControlPlane): object[] {
  const toLag = (position: number): string | null => {
    const entry = primary.history[position];
    return entry === undefined ? null : `${simulation.nowUs - entry.writtenUs} microseconds`;
  };
  return replicas.flatMap(({ node, confirmed, isSynchronous }) =>
    confirmed === null || simulation.hosts[node]!.isDown
      ? []
      : {
          usename: 'postgres',
          application_name: simulation.nameOf(node),
          state: 'streaming',
          sent_lsn: toLsn(confirmed.received),
          write_lsn: toLsn(confirmed.received),
          flush_lsn: toLsn(confirmed.received),
          replay_lsn: toLsn(confirmed.applied),
          write_lag: toLag(confirmed.received),
          flush_lag: toLag(confirmed.received),
          replay_lag: toLag(confirmed.applied),
          sync_priority: Number(isSynchronous),
          sync_state: isSynchronous ? 'sync' : 'async',
        },
  );
}

/** The rows of `pg_stat_wal_receiver`. */
function describeReceivers({ primary, simulation }: ControlPlane, member: MemberState): object[] {
  if (member.epoch !== primary.epoch || simulation.hosts[primary.node]!.isDown) return [];
  const lsn = toLsn(member.received);
  return [
    {
      status: 'streaming',
      written_lsn: lsn,
      flushed_lsn: lsn,
      latest_end_lsn: lsn,
      received_tli: member.epoch + 1,
      sender_host: simulation.nameOf(primary.node),
    },
  ];
}
