import { aboutEntry } from '../../../kit/violation-subject.ts';
import { INNER_STATE } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import type { Entry } from '../entry.ts';
import { describeMembership, isVoter, sameMembership, voterDistance } from '../membership.ts';
import type { Membership } from '../membership.ts';
import type { RaftView } from '../observer.ts';
import type { ViolationReporter } from './violation-reporter.ts';

interface MembershipEntry {
  readonly index: number;
  readonly membership: Membership;
}

/**
 * Checks which membership each server uses and which changes a leader may propose (Raft §6;
 * dissertation §4).
 */
export class Memberships {
  readonly #reporter: ViolationReporter;
  readonly #initial: Membership;
  /** For each server, the memberships in its log, oldest first. */
  readonly #logs: MembershipEntry[][] = [];

  [INNER_STATE](): unknown {
    return [this.#logs];
  }

  constructor(reporter: ViolationReporter, initial: Membership) {
    this.#reporter = reporter;
    this.#initial = initial;
  }

  /** Rebuilds the list after a server has recovered from disk or installed a snapshot. */
  reset(node: RaftView, base: Membership | null): void {
    const log: MembershipEntry[] = [
      { index: node.log.compactedIndex, membership: base ?? this.#initial },
    ];
    for (let index = node.log.compactedIndex + 1; index <= node.log.lastIndex; index += 1) {
      const membership = node.log.at(index)?.membership ?? null;
      if (membership !== null) log.push({ index, membership });
    }
    this.#logs[node.id] = log;
    this.checkInForce(node);
  }

  appended(node: RaftView, entry: Entry): void {
    if (entry.membership === null) return;
    const log = this.#logs[node.id];
    if (log === undefined) return;
    const before = log[log.length - 1]!;
    log.push({ index: entry.index, membership: entry.membership });
    this.checkInForce(node);
    if (node.role === 'leader' && entry.term === node.currentTerm)
      this.#checkProposal(node, before, entry);
  }

  truncating(node: RaftView, fromIndex: number): void {
    const log = this.#logs[node.id];
    while (log !== undefined && log.length > 1 && log[log.length - 1]!.index >= fromIndex)
      log.pop();
  }

  /** "A server always uses the latest configuration in its log" (Raft §6). */
  checkInForce(node: RaftView): void {
    const log = this.#logs[node.id];
    const latest = log?.[log.length - 1];
    if (latest === undefined || sameMembership(latest.membership, node.membership)) return;
    this.#reporter.violated(
      'latest-membership-in-force',
      [node.id],
      aboutEntry(
        latest.index,
        fact`${this.#reporter.name(node.id)} uses the membership ${this.#format(node.membership)}, but the latest one in its log, at index ${latest.index}, is ${this.#format(latest.membership)}.`,
      ),
      [fact`a membership takes effect as soon as it is in the log, even before it is committed`],
    );
  }

  /** Checks that a leader has stepped down if the committed membership excludes it (Raft §6). */
  leaderSent(node: RaftView): void {
    if (isVoter(node.membership, node.id)) return;
    const log = this.#logs[node.id];
    const latest = log?.[log.length - 1];
    if (latest === undefined || latest.index > node.lastApplied) return;
    this.#reporter.violated(
      'removed-leader-resigns',
      [node.id],
      aboutEntry(
        latest.index,
        fact`${this.#reporter.name(node.id)} is still leader of term ${node.currentTerm}, although the committed membership ${this.#format(latest.membership)} excludes it.`,
      ),
      [
        fact`that membership is at index ${latest.index}, and the leader has applied up to index ${node.lastApplied}`,
      ],
    );
  }

  #checkProposal(node: RaftView, before: MembershipEntry, entry: Entry): void {
    const after = entry.membership!;
    const reasons: Fact[] = [];
    if (before.index > node.commitIndex)
      reasons.push(fact`the previous change, at index ${before.index}, is not committed yet`);
    if (node.log.termAt(node.commitIndex) !== node.currentTerm)
      reasons.push(fact`no entry of term ${node.currentTerm} is committed yet`);
    if (!this.#legalStep(before.membership, after))
      reasons.push(
        fact`the old and new majorities may not overlap, and joint consensus was not used`,
      );
    for (const id of after.voters)
      if (!isVoter(before.membership, id) && this.#lags(node, id))
        reasons.push(
          fact`${this.#reporter.name(id)} becomes a voter before it has caught up (dissertation §4.2.1)`,
        );
    if (reasons.length === 0) return;
    this.#reporter.violated(
      'membership-change-rules',
      [node.id],
      aboutEntry(
        entry.index,
        fact`${this.#reporter.name(node.id)}, leader of term ${node.currentTerm}, made an unsafe membership change from ${this.#format(before.membership)} to ${this.#format(after)} at index ${entry.index}.`,
      ),
      reasons,
    );
  }

  /** A lagging voter may be needed for a majority before it can acknowledge new entries. */
  #lags(node: RaftView, id: number): boolean {
    return (node.progress[id]?.matchIndex ?? 0) < node.commitIndex;
  }

  #legalStep(before: Membership, after: Membership): boolean {
    if (before.outgoing !== null)
      return after.outgoing === null && voterDistance(before.voters, after.voters) === 0;
    if (after.outgoing !== null) return voterDistance(before.voters, after.outgoing) === 0;
    return voterDistance(before.voters, after.voters) <= 1;
  }

  #format(membership: Membership): string {
    return describeMembership(membership, (id) => this.#reporter.name(id));
  }
}
