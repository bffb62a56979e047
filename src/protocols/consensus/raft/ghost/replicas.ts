import { aboutEntry } from '../../../kit/violation-subject.ts';
import { INNER_STATE } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import {
  KeyValueMachine,
  type ApplyResult,
  type Command,
  type StateMachine,
  type Witness,
} from '../../key-value/index.ts';
import { sameEntry, type Entry } from '../entry.ts';
import type { Membership } from '../membership.ts';
import type { RaftView } from '../observer.ts';
import type { Snapshot } from '../storage.ts';
import type { ViolationReporter } from './violation-reporter.ts';

/**
 * Applies each entry once, in order, to a reference state machine and compares every replica with
 * it.
 */
export class Replicas {
  readonly #reporter: ViolationReporter;
  readonly #reference: StateMachine;
  readonly #witness: Witness;
  /** Applied entries, indexed by log index starting at 1. */
  readonly #entries: Entry[] = [];
  readonly #results: ApplyResult[] = [];
  readonly #hashes: number[];
  /** Indexes whose command is a duplicate of one that already took effect. */
  readonly #repeats = new Set<number>();
  /** Highest applied sequence number of each session. */
  readonly #sequences = new Map<number, number>();
  /** Committed memberships and their log indexes. */
  readonly #memberships: { readonly index: number; readonly membership: Membership }[] = [];
  readonly #lastApplied: number[] = [];

  [INNER_STATE](): unknown {
    return [this.#entries, this.#repeats, this.#sequences, this.#memberships, this.#lastApplied];
  }

  constructor(
    reporter: ViolationReporter,
    reference: StateMachine,
    initial: Membership,
    witness: Witness,
  ) {
    this.#reporter = reporter;
    this.#witness = witness;
    this.#reference = reference;
    this.#hashes = [reference.stateHash];
    this.#memberships.push({ index: 0, membership: initial });
  }

  /**
   * State Machine Safety (Raft Figure 3): every server has the same entry, result and state at each
   * index.
   */
  applied(node: RaftView, entry: Entry, result: ApplyResult, stateHash: number): void {
    this.#checkOrder(node, entry);
    const index = entry.index;
    if (index === this.#hashes.length) this.#applyReference(entry);
    const known = this.#entries[index];
    if (known === undefined) return;
    if (!sameEntry(known, entry)) this.#reportDifferentEntry(node, entry, known);
    else if (this.#hashes[index] !== stateHash || !sameResult(this.#results[index]!, result))
      this.#reportDivergence(node, entry, result);
  }

  #checkOrder(node: RaftView, entry: Entry): void {
    const before = this.#lastApplied[node.id] ?? 0;
    this.#lastApplied[node.id] = entry.index;
    if (entry.index !== before + 1)
      this.#reporter.violated(
        'apply-in-order',
        [node.id],
        aboutEntry(
          entry.index,
          fact`${this.#reporter.name(node.id)} applied index ${entry.index} right after index ${before}.`,
        ),
        [fact`each index must be applied once, in order`],
      );
    if (entry.index > node.commitIndex)
      this.#reporter.violated(
        'state-ordering',
        [node.id],
        aboutEntry(
          entry.index,
          fact`${this.#reporter.name(node.id)} applied index ${entry.index}, but its commit index is only ${node.commitIndex}.`,
        ),
        [fact`an uncommitted entry can still be overwritten`],
      );
  }

  #applyReference(entry: Entry): void {
    const { index } = entry;
    this.#entries[index] = entry;
    const result = this.#reference.apply(entry);
    this.#results[index] = result;
    this.#hashes[index] = this.#reference.stateHash;
    if (entry.command !== null && this.#reference instanceof KeyValueMachine) {
      const command = entry.command as Command;
      this.#noteRepeat(index, command);
      this.#witness.applied(entry, result, this.#reference.read(command.key));
    }
    if (entry.membership !== null) this.#memberships.push({ index, membership: entry.membership });
  }

  #noteRepeat(index: number, { session, sequence }: Command): void {
    if (session === 0) return;
    if (sequence <= (this.#sequences.get(session) ?? 0)) this.#repeats.add(index);
    else this.#sequences.set(session, sequence);
  }

  #reportDifferentEntry(node: RaftView, entry: Entry, known: Entry): void {
    this.#reporter.violated(
      'state-machine-safety',
      [node.id],
      aboutEntry(
        entry.index,
        fact`${this.#reporter.name(node.id)} applied "${this.#reporter.text(entry)}" (term ${entry.term}) at index ${entry.index}, where "${this.#reporter.text(known)}" (term ${known.term}) was applied before.`,
      ),
      [fact`two servers applied different commands at the same index`],
    );
  }

  #reportDivergence(node: RaftView, entry: Entry, result: ApplyResult): void {
    const name = this.#reporter.name(node.id);
    const reasons = [
      fact`${name} returned ${JSON.stringify(result)}; the reference returned ${JSON.stringify(this.#results[entry.index])}`,
    ];
    if (this.#repeats.has(entry.index))
      this.#reporter.violated(
        'exactly-once',
        [node.id],
        aboutEntry(
          entry.index,
          fact`${name} applied "${this.#reporter.text(entry)}" of session ${(entry.command as Command).session} a second time, at index ${entry.index}.`,
        ),
        [...reasons, fact`the command is a retry of one that had already taken effect`],
      );
    else
      this.#reporter.violated(
        'deterministic-apply',
        [node.id],
        aboutEntry(
          entry.index,
          fact`${name} diverged from the reference state machine when it applied "${this.#reporter.text(entry)}" at index ${entry.index}.`,
        ),
        reasons,
      );
  }

  /**
   * Checks that a server's state after a restart or snapshot installation matches the reference at
   * that index.
   */
  resumed(node: RaftView, stateHash: number, how: Fact): void {
    this.#lastApplied[node.id] = node.lastApplied;
    const expected = this.#hashes[node.lastApplied];
    if (expected === undefined || expected === stateHash) return;
    this.#reporter.violated(
      'snapshot-is-prefix',
      [node.id],
      aboutEntry(
        node.lastApplied,
        fact`${this.#reporter.name(node.id)} ${how} at index ${node.lastApplied}, but its state differs from the reference state at that index.`,
      ),
      [fact`a snapshot must contain the result of all entries up to its index, including sessions`],
    );
  }

  snapshotTaken(node: RaftView, snapshot: Snapshot): void {
    const index = snapshot.lastIncludedIndex;
    const wrong = (what: Fact): void => {
      this.#reporter.violated(
        'snapshot-is-prefix',
        [node.id],
        aboutEntry(
          index,
          fact`${this.#reporter.name(node.id)} took a snapshot for index ${index} with ${what}.`,
        ),
        [fact`last applied index: ${node.lastApplied}`],
      );
    };
    if (index !== node.lastApplied) wrong(fact`the state of a different index`);
    if (this.#entries[index]?.term !== snapshot.lastIncludedTerm) wrong(fact`the wrong term`);
    if (!this.#sameMembership(index, snapshot.membership))
      wrong(fact`a membership that was not in effect at that index`);
  }

  #sameMembership(index: number, membership: Membership): boolean {
    let known = this.#memberships[0]!.membership;
    for (const entry of this.#memberships) if (entry.index <= index) known = entry.membership;
    return known === membership || JSON.stringify(known) === JSON.stringify(membership);
  }

  /**
   * Checks that an installed snapshot moves the state forward and keeps the entries that follow it
   * (Raft Figure 13, rule 6). `suffixUpTo` is the last such durable entry, or 0 if there is none.
   */
  snapshotInstalled(
    node: RaftView,
    snapshot: Snapshot,
    commitBefore: number,
    suffixUpTo: number,
  ): void {
    const index = snapshot.lastIncludedIndex;
    if (index <= commitBefore)
      this.#reporter.violated(
        'snapshot-moves-forward',
        [node.id],
        aboutEntry(
          index,
          fact`${this.#reporter.name(node.id)} installed a snapshot for index ${index} although it had committed index ${commitBefore}.`,
        ),
        [fact`its state machine was rolled back`],
      );
    else if (suffixUpTo > 0)
      this.#reporter.violated(
        'snapshot-moves-forward',
        [node.id],
        aboutEntry(
          index,
          fact`${this.#reporter.name(node.id)} discarded entries ${index + 1}..${suffixUpTo} when it installed a snapshot for index ${index}, although its log matched the snapshot.`,
        ),
        [fact`it may have acknowledged those entries, and a leader may have counted them`],
      );
  }
}

function sameResult(a: ApplyResult, b: ApplyResult): boolean {
  if (a === b || (a.status === b.status && a.value === b.value)) return true;
  return JSON.stringify(a) === JSON.stringify(b);
}
