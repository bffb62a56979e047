import {
  aboutElection,
  aboutEntry,
  type ViolationMessage,
} from '../../../kit/violation-subject.ts';
import { INNER_STATE, type NodeId } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import { getOrCreate } from '../../../../util/index.ts';
import type { AppendEntriesReply, InstallSnapshotReply, RaftMessage } from '../messages.ts';
import type { RaftView } from '../observer.ts';
import type { ViolationReporter } from './violation-reporter.ts';
import type { ShadowDisk } from './shadow-disk.ts';

/** A server's acknowledgements within one term and replication session. */
interface Acknowledged {
  /** Term and session, combined by {@link acknowledgementKey}. */
  readonly key: number;
  /** Highest acknowledged log index. */
  index: number;
}

const NOTHING: Acknowledged = { key: -1, index: 0 };

/**
 * Checks terms, restarts and acknowledgements, and the match indexes that leaders derive from them.
 */
export class Acknowledgements {
  readonly #reporter: ViolationReporter;
  readonly #disks: readonly ShadowDisk[];
  /** For each server, its acknowledgements by key. */
  readonly #acknowledged: Map<number, Acknowledged>[] = [];
  /** For each server, a cache of its most recently used record. */
  readonly #latest: Acknowledged[] = [];
  /** For each leader and member, the last match index that the leader recorded. */
  readonly #counted: { term: number; session: number; index: number }[][] = [];
  readonly #highestTermSent: number[] = [];
  readonly #highestTermSeen: number[] = [];

  [INNER_STATE](): unknown {
    return [this.#acknowledged, this.#counted, this.#highestTermSent, this.#highestTermSeen];
  }

  constructor(reporter: ViolationReporter, disks: readonly ShadowDisk[]) {
    this.#reporter = reporter;
    this.#disks = disks;
  }

  /**
   * Checks that terms never decrease and that no message carries a term that its sender has not
   * reached.
   */
  checkTerm(node: RaftView, type: RaftMessage['type'], term: number): void {
    const seen = this.#highestTermSeen[node.id] ?? 0;
    if (node.currentTerm < seen)
      this.#reporter.violated(
        'term-monotonic',
        [node.id],
        aboutElection(
          seen,
          fact`${this.#reporter.name(node.id)} went back from term ${seen} to term ${node.currentTerm}.`,
        ),
        [fact`terms must never decrease, even across restarts`],
      );
    this.#highestTermSeen[node.id] = node.currentTerm;
    if (type === 'RequestPreVote') return;
    if (term > node.currentTerm)
      this.#reporter.violated(
        'message-term',
        [node.id],
        aboutElection(
          term,
          fact`${this.#reporter.name(node.id)}, in term ${node.currentTerm}, sent ${type} of term ${term}.`,
        ),
        [fact`a server may send messages only for terms that it has reached`],
      );
    if (term > (this.#highestTermSent[node.id] ?? 0)) this.#highestTermSent[node.id] = term;
  }

  /** Checks that a restarted server has recovered everything that was durable. */
  restarted(node: RaftView, usedDisk: boolean): void {
    this.#highestTermSeen[node.id] = node.currentTerm;
    const disk = this.#disks[node.id]!;
    if (disk.lost) {
      if (usedDisk)
        this.#reportLostState(node, fact`its whole disk, which it now treats as intact`);
      return;
    }
    if (!node.inert && node.currentTerm < node.log.lastTerm)
      this.#reportLostState(
        node,
        aboutElection(node.log.lastTerm, fact`term ${node.log.lastTerm}, which its last entry has`),
      );
    const name = this.#reporter.name(node.id);
    const sent = this.#highestTermSent[node.id] ?? 0;
    if (node.currentTerm < sent)
      this.#reporter.violated(
        'term-monotonic',
        [node.id],
        aboutElection(
          sent,
          fact`${name} restarted in term ${node.currentTerm} although it had sent messages in term ${sent}.`,
        ),
        [fact`a term must be persisted before any message carries it (Raft Figure 2)`],
      );
    const forgotVote =
      node.currentTerm === disk.term && disk.votedFor !== null && node.votedFor !== disk.votedFor;
    if (node.currentTerm < disk.term || forgotVote)
      this.#reportLostState(
        node,
        aboutElection(
          disk.term,
          fact`term ${disk.term}, vote for ${this.#reporter.name(disk.votedFor)}`,
        ),
      );
    const last = disk.mustRecover();
    if (last > node.log.compactedIndex && !disk.holds(last, node.log))
      this.#reportLostState(node, aboutEntry(last, fact`the log up to index ${last}`));
  }

  #reportLostState(node: RaftView, { subject, ...what }: ViolationMessage): void {
    this.#reporter.violated(
      'recovery-is-faithful',
      [node.id],
      {
        ...fact`${this.#reporter.name(node.id)} lost durable state in a restart: ${what}.`,
        ...(subject && { subject }),
      },
      [
        fact`recovered: term ${node.currentTerm}, vote for ${this.#reporter.name(node.votedFor)}, log ${node.log.compactedIndex + 1}..${node.log.lastIndex}`,
      ],
    );
  }

  /** Checks that the entries that a follower is about to acknowledge are durable. */
  appendAcknowledged(node: RaftView, to: NodeId, reply: AppendEntriesReply): void {
    if (reply.success) this.#acknowledge(node, to, reply, reply.matchIndex);
  }

  snapshotAcknowledged(node: RaftView, to: NodeId, reply: InstallSnapshotReply): void {
    if (reply.installed) this.#acknowledge(node, to, reply, reply.lastIncludedIndex);
  }

  #acknowledge(
    node: RaftView,
    to: NodeId,
    { term, session }: { readonly term: number; readonly session: number },
    index: number,
  ): void {
    const acknowledged = this.#acknowledgedIn(node.id, acknowledgementKey(term, session));
    if (index > acknowledged.index) acknowledged.index = index;
    const disk = this.#disks[node.id]!;
    if (disk.holds(index, node.log)) return;
    this.#reporter.violated(
      'promise-after-durable',
      [node.id, to],
      aboutEntry(
        index,
        fact`${this.#reporter.name(node.id)} acknowledged index ${index} to ${this.#reporter.name(to)} in term ${term} before syncing the entry to disk.`,
      ),
      [
        fact`on disk: the log up to index ${disk.lastIndex}`,
        fact`the leader could commit the entry, and a power loss would then remove it`,
      ],
    );
  }

  #acknowledgedIn(id: NodeId, key: number): Acknowledged {
    const latest = this.#latest[id];
    if (latest?.key === key) return latest;
    const all = (this.#acknowledged[id] ??= new Map<number, Acknowledged>());
    const acknowledged = getOrCreate(all, key, () => ({ key, index: 0 }));
    this.#latest[id] = acknowledged;
    return acknowledged;
  }

  /**
   * Checks a new match index: the peer must have acknowledged it, or it must be durable on the
   * leader itself.
   */
  matchAdvanced(node: RaftView, peer: NodeId, matchIndex: number, session: number): void {
    this.#checkRises(node, peer, matchIndex, session);
    const disk = this.#disks[peer];
    if (peer === node.id) {
      if (disk === undefined || disk.holds(matchIndex, node.log)) return;
      this.#reporter.violated(
        'promise-after-durable',
        [node.id],
        aboutEntry(
          matchIndex,
          fact`${this.#reporter.name(node.id)} counted its own entry at index ${matchIndex} toward the quorum before syncing it to disk.`,
        ),
        [fact`on disk: the log up to index ${disk.lastIndex}`],
      );
      return;
    }
    const key = acknowledgementKey(node.currentTerm, session);
    const latest = this.#latest[peer] ?? NOTHING;
    const ackedIndex =
      latest.key === key ? latest.index : (this.#acknowledged[peer]?.get(key)?.index ?? 0);
    if (matchIndex > ackedIndex)
      this.#reportInvalidMatch(
        node,
        peer,
        matchIndex,
        ackedIndex === 0
          ? fact`the follower has acknowledged nothing in term ${node.currentTerm} since it last became a member`
          : fact`the follower has acknowledged only index ${ackedIndex} in term ${node.currentTerm} since it last became a member`,
      );
    else this.#checkWithinLog(node, peer, matchIndex);
  }

  /** Within one term and replication session, matchIndex must never decrease (Raft Figure 2). */
  #checkRises(node: RaftView, peer: NodeId, matchIndex: number, session: number): void {
    const known = ((this.#counted[node.id] ??= [])[peer] ??= { term: 0, session: 0, index: 0 });
    if (known.term !== node.currentTerm || known.session !== session) {
      known.term = node.currentTerm;
      known.session = session;
      known.index = 0;
    }
    if (matchIndex < known.index)
      this.#reportInvalidMatch(
        node,
        peer,
        matchIndex,
        fact`the match index was previously ${known.index}`,
      );
    known.index = matchIndex;
  }

  /**
   * Checks that nextIndex > matchIndex, so that matched entries are never resent (Raft Figure 2).
   */
  backtracked(node: RaftView, peer: NodeId, nextIndex: number, matchIndex: number): void {
    if (nextIndex > matchIndex) return;
    this.#reporter.violated(
      'progress-is-sound',
      [node.id, peer],
      aboutEntry(
        matchIndex,
        fact`${this.#reporter.name(node.id)} moved nextIndex for ${this.#reporter.name(peer)} back to ${nextIndex}, although matchIndex is ${matchIndex}.`,
      ),
      [fact`a delayed rejection was treated as a new one`],
    );
  }

  #checkWithinLog(node: RaftView, peer: NodeId, matchIndex: number): void {
    if (matchIndex > node.log.lastIndex)
      this.#reportInvalidMatch(
        node,
        peer,
        matchIndex,
        fact`the leader's own log ends at ${node.log.lastIndex}`,
      );
  }

  #reportInvalidMatch(node: RaftView, peer: NodeId, matchIndex: number, reason: Fact): void {
    this.#reporter.violated(
      'progress-is-sound',
      [node.id, peer],
      aboutEntry(
        matchIndex,
        fact`${this.#reporter.name(node.id)} recorded an invalid match index ${matchIndex} for ${this.#reporter.name(peer)} in term ${node.currentTerm}.`,
      ),
      [reason],
    );
  }
}

/** Packs a term and a session number into one key. Session numbers stay below 2^16. */
function acknowledgementKey(term: number, session: number): number {
  return term * 0x1_0000 + session;
}
