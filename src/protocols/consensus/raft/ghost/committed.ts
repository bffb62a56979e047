import { aboutEntry } from '../../../kit/violation-subject.ts';
import { INNER_STATE, type NodeId } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import { sameEntry, type Entry } from '../entry.ts';
import type { RaftView } from '../observer.ts';
import { quorum, type Elections } from './elections.ts';
import type { ViolationReporter } from './violation-reporter.ts';
import type { ShadowDisk } from './shadow-disk.ts';

/** Tracks the committed entries and checks that they are never lost or changed (Raft Figure 3). */
export class Committed {
  /** True if a broken commit rule may not end the run, so its consequences need a check. */
  checksRivals = false;
  readonly #reporter: ViolationReporter;
  readonly #disks: readonly ShadowDisk[];
  readonly #elections: Elections;
  /** Committed entries, indexed by log index. */
  readonly #entries: (Entry | undefined)[] = [];
  /**
   * For each index, the server that first committed the entry. `#inTerm` holds that server's term.
   */
  readonly #by: number[] = [];
  readonly #inTerm: number[] = [];
  /** Highest index committed in each term, in ascending order of terms. */
  readonly #highest: { readonly term: number; index: number }[] = [];
  /** Highest commit index of each server since its last restart. */
  readonly #commitSeen: number[] = [];

  [INNER_STATE](): unknown {
    return [this.#entries, this.#by, this.#inTerm, this.#highest, this.#commitSeen];
  }

  constructor(reporter: ViolationReporter, disks: readonly ShadowDisk[], elections: Elections) {
    this.#reporter = reporter;
    this.#disks = disks;
    this.#elections = elections;
  }

  entryAt(index: number): Entry | undefined {
    return this.#entries[index];
  }

  /**
   * Returns the term in which the entry at `index` was committed, or Infinity if it is not
   * committed.
   */
  committedInTerm(index: number): number {
    return this.#inTerm[index] ?? Infinity;
  }

  describe(index: number): Fact {
    const entry = this.#entries[index];
    if (entry === undefined) return fact`no server is known to have committed index ${index}`;
    return fact`index ${index} ("${this.#reporter.text(entry)}", term ${entry.term}) was committed by ${this.#reporter.name(this.#by[index]!)} in term ${this.#inTerm[index]!}`;
  }

  restarted(node: RaftView): void {
    this.#commitSeen[node.id] = node.commitIndex;
  }

  /** Checks that a running server never lowers its commit index. */
  checkMonotonic(node: RaftView): void {
    const seen = this.#commitSeen[node.id] ?? 0;
    if (node.commitIndex >= seen) return;
    this.#commitSeen[node.id] = node.commitIndex;
    this.#reporter.violated(
      'commit-monotonic',
      [node.id],
      aboutEntry(
        seen,
        fact`${this.#reporter.name(node.id)} lowered its commit index from ${seen} to ${node.commitIndex}.`,
      ),
      [fact`a committed entry must stay committed`],
    );
  }

  advanced(node: RaftView, from: number, counted: boolean): void {
    this.#commitSeen[node.id] = Math.max(this.#commitSeen[node.id] ?? 0, node.commitIndex);
    if (counted) this.#checkCounting(node);
    for (let index = from + 1; index <= node.commitIndex; index += 1) {
      const entry = node.log.at(index);
      if (entry === undefined) {
        this.#reportBeyondLog(node, index);
        return;
      }
      this.#commit(node, entry);
    }
    if (counted) this.#recordHighest(node.currentTerm, node.commitIndex);
  }

  #commit(node: RaftView, entry: Entry): void {
    const { index } = entry;
    const known = this.#entries[index];
    if (known === undefined) {
      this.#entries[index] = entry;
      this.#by[index] = node.id;
      this.#inTerm[index] = node.currentTerm;
      return;
    }
    if (sameEntry(known, entry)) return;
    this.#reporter.violated(
      'state-machine-safety',
      [this.#by[index]!, node.id],
      aboutEntry(
        index,
        fact`${this.#reporter.name(node.id)} committed "${this.#reporter.text(entry)}" (term ${entry.term}) at index ${index}, but a different entry is already committed there.`,
      ),
      [this.describe(index), fact`two servers would apply different commands at the same index`],
    );
  }

  #reportBeyondLog(node: RaftView, index: number): void {
    this.#reporter.violated(
      'state-ordering',
      [node.id],
      aboutEntry(
        index,
        fact`${this.#reporter.name(node.id)} set its commit index to ${node.commitIndex}, but its log ends at ${node.log.lastIndex}.`,
      ),
      [fact`index ${index} is not in the log`],
    );
  }

  /**
   * A leader may commit by counting replicas only if the entry is from its term and durable on a
   * quorum.
   */
  #checkCounting(node: RaftView): void {
    const index = node.commitIndex;
    const entry = node.log.at(index);
    if (entry === undefined) return;
    const held = (id: number): boolean => {
      const disk = this.#disks[id];
      return disk === undefined || disk.lost || disk.holdsEntry(entry);
    };
    const isOwn = entry.term === node.currentTerm;
    const isOnQuorum = quorum(node.membership, held);
    if (!isOwn)
      this.#reporter.violated(
        'own-term-commit',
        [node.id],
        aboutEntry(
          index,
          fact`${this.#reporter.name(node.id)}, leader of term ${node.currentTerm}, committed index ${index} of term ${entry.term} by counting replicas.`,
        ),
        [
          fact`an entry from an earlier term can be overwritten even if a majority has it (Raft §5.4.2, Figure 8)`,
        ],
      );
    if (!isOnQuorum) {
      const { voters } = node.membership;
      const holders = voters.filter(held);
      const where =
        holders.length === 0
          ? fact`durable on no server`
          : fact`durable on ${this.#reporter.names(holders)} only`;
      this.#reporter.violated(
        'committed-on-durable-quorum',
        [node.id],
        aboutEntry(
          index,
          fact`${this.#reporter.name(node.id)} committed index ${index} (term ${entry.term}), which is ${where}, not on a majority of ${this.#reporter.names(voters)}.`,
        ),
        [fact`the other servers could elect a leader that lacks the entry`],
      );
    }
    if (this.checksRivals && !(isOwn && isOnQuorum))
      for (const id of node.membership.voters) if (!held(id)) this.#checkRival(node, entry, id);
    this.#checkLaterLeaders(node, entry);
  }

  /**
   * The purpose of the commit rules: a server without the entry must be unable to win an election
   * (Raft §5.4.1), even after all servers lose power. It needs as many votes as this leader did.
   */
  #checkRival(node: RaftView, entry: Entry, rival: NodeId): void {
    const end = this.#getDurableEnd(rival);
    const wouldVote = (id: NodeId): boolean => {
      const own = this.#getDurableEnd(id);
      const isBehind = own.term < end.term || (own.term === end.term && own.index <= end.index);
      return isBehind && !this.#disks[id]!.lost;
    };
    const { voters, outgoing } = node.membership;
    const supporters = [...new Set([...voters, ...(outgoing ?? [])])].filter(wouldVote);
    if (!quorum(node.membership, wouldVote) || supporters.length < node.votes.length) return;
    const name = this.#reporter.name(rival);
    this.#reporter.violated(
      'leader-completeness',
      [node.id, rival],
      aboutEntry(
        entry.index,
        fact`${this.#reporter.name(node.id)} committed index ${entry.index} (term ${entry.term}), but ${name} can still become leader without that entry.`,
      ),
      [
        fact`the durable log of ${name} ends at index ${end.index} in term ${end.term}`,
        fact`${this.#reporter.names(supporters)} would vote for it, because their durable logs are no more up to date`,
      ],
    );
  }

  #getDurableEnd(id: NodeId): { readonly index: number; readonly term: number } {
    const disk = this.#disks[id]!;
    // A snapshot ends at a committed entry.
    return disk.lastEntry() ?? this.#entries[disk.lastIndex] ?? { index: 0, term: 0 };
  }

  /**
   * If a slow leader commits after its successor was elected, the successor must have had the
   * entry.
   */
  #checkLaterLeaders(node: RaftView, entry: Entry): void {
    if (this.#elections.highestLeaderTerm <= node.currentTerm) return;
    for (const leader of this.#elections.leaders)
      if (leader.term > node.currentTerm && !leader.log.holds(entry.index, entry.term))
        this.#reporter.violated(
          'leader-completeness',
          [node.id, leader.id],
          aboutEntry(
            entry.index,
            fact`${this.#reporter.name(node.id)} committed index ${entry.index} in term ${node.currentTerm}, but ${this.#reporter.name(leader.id)} was elected in term ${leader.term} without it.`,
          ),
          [fact`its log ended at ${leader.log.lastIndex} when it was elected`],
        );
  }

  /** Checks that a command that is acknowledged to a client is the one committed at its index. */
  acknowledged(node: RaftView, entry: Entry): void {
    const committed = this.entryAt(entry.index);
    if (committed !== undefined && sameEntry(committed, entry)) return;
    this.#reporter.violated(
      'answers-are-committed',
      [node.id],
      aboutEntry(
        entry.index,
        fact`${this.#reporter.name(node.id)} acknowledged "${this.#reporter.text(entry)}" (index ${entry.index}, term ${entry.term}) to a client, but that entry is not committed.`,
      ),
      [this.describe(entry.index), fact`the command may never take effect`],
    );
  }

  #recordHighest(term: number, index: number): void {
    let i = this.#highest.length;
    while (i > 0 && this.#highest[i - 1]!.term > term) i -= 1;
    const known = i > 0 ? this.#highest[i - 1] : undefined;
    if (known?.term === term) known.index = Math.max(known.index, index);
    else this.#highest.splice(i, 0, { term, index });
  }

  /** Leader Completeness (Raft §5.4): a leader has every entry committed in earlier terms. */
  becameLeader(node: RaftView): void {
    let index = 0;
    for (const record of this.#highest)
      if (record.term < node.currentTerm) index = Math.max(index, record.index);
    if (index === 0 || index <= node.log.compactedIndex) return;
    const committed = this.#entries[index];
    if (committed === undefined || node.log.termAt(index) === committed.term) return;
    const name = this.#reporter.name(node.id);
    const localTerm = node.log.termAt(index);
    const wrongVote = this.#elections.findWrongVote(node);
    const elected = fact`${name} became leader of term ${node.currentTerm} without the committed entry at index ${index}.`;
    this.#reporter.violated(
      'leader-completeness',
      [node.id, this.#by[index]!],
      aboutEntry(index, wrongVote === undefined ? elected : fact`${elected} ${wrongVote}`),
      [
        this.describe(index),
        localTerm === undefined
          ? fact`the log of ${name} ends at ${node.log.lastIndex}`
          : fact`${name} has an entry of term ${localTerm} there`,
      ],
    );
  }
}
