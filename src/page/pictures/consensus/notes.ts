import { explainRefusal } from '../../model/vote-label.ts';
import { getApplied, getLastIndex, listValues, type Replica } from './replicas.ts';
import type { Snapshot } from './snapshot.ts';
import { t } from '../../texts/translate.ts';
import type { Cluster } from './cluster.ts';

/** The line below a server's log. */
interface Note {
  readonly text: string;
  readonly tone: 'bad' | 'strong' | 'faint';
}

/** Returns the most important fact about a server: its votes, its vote, or its replication. */
export function describeServer(
  cluster: Cluster,
  snapshot: Snapshot,
  replica: Replica,
): Note | null {
  if (replica.isDown) return null;
  if (replica.role === 'leader' && replica.term < snapshot.leader!.term)
    return {
      tone: 'bad',
      text: t('does not know that {name} has replaced it', {
        name: cluster.model.names[snapshot.leader!.node]!,
      }),
    };
  return (
    describeDivergence(cluster, snapshot, replica) ??
    countVotes(replica) ??
    describeVote(cluster, snapshot, replica) ??
    describeProgress(cluster, snapshot, replica)
  );
}

function describeDivergence(
  { model }: Cluster,
  { replicas }: Snapshot,
  replica: Replica,
): Note | null {
  const other = replicas.find(
    (peer) =>
      !peer.isDown &&
      getApplied(peer) === getApplied(replica) &&
      listValues(peer).join() !== listValues(replica).join(),
  );
  return other === undefined
    ? null
    : {
        tone: 'bad',
        text: t('its values differ from those of {name}', { name: model.names[other.node]! }),
      };
}

function countVotes({ role, fields: { votes, voteCount, quorum } }: Replica): Note | null {
  if (typeof votes !== 'string') return null;
  if (role === 'leader') return { tone: 'faint', text: t('elected by {votes}', { votes }) };
  const count = Number(voteCount);
  // Its own vote counts only once it is on the disk.
  if (count === 0) return { tone: 'strong', text: t('votes for itself') };

  return {
    tone: 'strong',
    text:
      typeof quorum === 'number'
        ? t('votes: {count} ({votes}), needs {quorum}', { count, votes, quorum })
        : t('votes: {count} ({votes})', { count, votes }),
  };
}

/** A vote is shown for as long as its election is open. */
function describeVote(
  { model, refusals }: Cluster,
  { row: lastRow, replicas }: Snapshot,
  { node, votedFor, fields }: Replica,
): Note | null {
  const refusal = refusals.findLast(({ voter, row }) => voter === node && row <= lastRow);
  const candidate = replicas.find((other) => other.node === refusal?.candidate);
  const isOpen =
    (candidate?.role === 'candidate' && candidate.term === refusal?.term) ||
    (candidate?.role === 'preCandidate' && candidate.term + 1 === refusal?.term);
  if (isOpen) {
    const reason = explainRefusal(model, refusal.row);
    const name = model.names[refusal.candidate]!;
    return {
      tone: 'bad',
      text: reason === null ? t('vote refused') : t('refused {name}: {reason}', { name, reason }),
    };
  }
  if (votedFor === null || fields['leader'] !== null) return null;
  return { tone: 'strong', text: t('voted for {name}', { name: votedFor }) };
}

function describeProgress(cluster: Cluster, snapshot: Snapshot, replica: Replica): Note | null {
  const progress = findProgress(cluster, snapshot, replica);
  return progress === null
    ? null
    : { tone: 'faint', text: `nextIndex ${progress.next}, matchIndex ${progress.match}` };
}

/** Returns the leader's view of a follower, unless it knows that the follower has all entries. */
export function findProgress(
  { model }: Cluster,
  { leader }: Snapshot,
  replica: Replica,
): { readonly next: number; readonly match: number } | null {
  if (leader?.term !== replica.term || replica.role === 'leader') return null;
  const [next, match] = ['nextIndex', 'matchIndex'].map(
    (field) =>
      (leader.fields[field] as Record<string, number> | undefined)?.[model.names[replica.node]!],
  );
  return next === undefined || match === undefined || match >= getLastIndex(leader)
    ? null
    : { next, match };
}
