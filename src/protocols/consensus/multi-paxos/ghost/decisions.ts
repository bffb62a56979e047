import { aboutEntry } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact, type Fact } from '../../../../checker/index.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import type { PaxosView } from '../observer.ts';
import { sameValue, formatValue, type Proposal, type Value } from '../value.ts';

/**
 * The key `slot * BALLOTS + ballot` is unique while ballots are below 2^21, and stays below 2^53.
 */
const BALLOTS = 0x20_0000;

/** The proposal of one ballot for one slot, and its acceptors. */
interface Vote {
  readonly proposer: NodeId;
  readonly value: Value;
  /** Acceptors that have persisted the proposal at some time. */
  readonly acceptors: Set<NodeId>;
}

/**
 * Ghost state that tracks the chosen values, which no single server can observe. A value is chosen
 * once a majority has accepted it in one ballot (Lamport 2001, §2.2).
 */
export class Decisions {
  readonly #reporter: ViolationReporter;
  readonly #majority: number;
  readonly #votes = new Map<number, Vote>();
  /** The chosen proposal of each slot. */
  readonly #chosen: (Proposal | undefined)[] = [];
  /** For each slot, the values that were created from client requests. */
  readonly #requested: (Value[] | undefined)[] = [];

  constructor(reporter: ViolationReporter, servers: number) {
    this.#reporter = reporter;
    this.#majority = (servers >> 1) + 1;
  }

  requested(slot: number, value: Value): void {
    (this.#requested[slot] ??= []).push(value);
  }

  chosenAt(slot: number): Value | null {
    return this.#chosen[slot]?.value ?? null;
  }

  /** Checks a leader's proposal against its ballot's other proposals and the chosen value. */
  proposed({ id, ballot }: PaxosView, slot: number, value: Value): void {
    const key = slot * BALLOTS + ballot;
    const vote = this.#votes.get(key);
    if (vote === undefined) this.#votes.set(key, { proposer: id, value, acceptors: new Set() });
    else if (vote.proposer !== id || !sameValue(vote.value, value))
      this.#reporter.violated(
        'one-value-a-ballot',
        [vote.proposer, id],
        aboutEntry(
          slot,
          fact`${this.#reporter.name(id)} proposed "${formatValue(value)}" for slot ${slot} in ballot ${ballot}, but ${this.#reporter.name(vote.proposer)} proposed "${formatValue(vote.value)}" in the same ballot.`,
        ),
        [fact`acceptors cannot distinguish the two proposals, so both could be counted as chosen`],
      );
    const chosen = this.#chosen[slot];
    if (chosen === undefined || chosen.ballot >= ballot || sameValue(chosen.value, value)) return;
    this.#reporter.violated(
      'chosen-survives',
      [id],
      aboutEntry(
        slot,
        fact`${this.#reporter.name(id)} proposed "${formatValue(value)}" for slot ${slot} in ballot ${ballot}, although a different value is already chosen.`,
      ),
      [
        this.#describeChosen(chosen),
        fact`every majority of promises reports the chosen value, and the leader must propose the value with the highest ballot`,
      ],
    );
  }

  /** Records that an acceptor has persisted the proposal. */
  accepted(acceptor: NodeId, proposal: Proposal): void {
    const vote = this.#votes.get(proposal.slot * BALLOTS + proposal.ballot);
    if (vote === undefined) return;
    vote.acceptors.add(acceptor);
    if (vote.acceptors.size === this.#majority) this.#choose(proposal);
  }

  #choose(proposal: Proposal): void {
    const { slot, ballot, value } = proposal;
    const known = this.#chosen[slot];
    if (known !== undefined) {
      if (sameValue(known.value, value)) return;
      this.#reporter.violated(
        'agreement',
        [],
        aboutEntry(
          slot,
          fact`"${formatValue(value)}" was chosen for slot ${slot} in ballot ${ballot}, but "${formatValue(known.value)}" was already chosen for that slot.`,
        ),
        [this.#describeChosen(known)],
      );
      return;
    }
    this.#chosen[slot] = proposal;
    const requested = this.#requested[slot] ?? [];
    if (value.command !== null && !requested.some((one) => isSameCommand(one, value)))
      this.#reporter.violated(
        'validity',
        [],
        aboutEntry(
          slot,
          fact`"${formatValue(value)}" was chosen for slot ${slot}, but no client requested it.`,
        ),
      );
  }

  /** Checks that a value that a server has learned is really chosen. */
  learned({ id }: PaxosView, slot: number, value: Value): void {
    const chosen = this.#chosen[slot];
    if (chosen !== undefined && sameValue(chosen.value, value)) return;
    this.#reporter.violated(
      'learned-is-chosen',
      [id],
      aboutEntry(
        slot,
        fact`${this.#reporter.name(id)} learned "${formatValue(value)}" for slot ${slot}, but that value is not chosen.`,
      ),
      [chosen === undefined ? this.#describeBestVote(slot) : this.#describeChosen(chosen)],
    );
  }

  #describeChosen({ slot, ballot, value }: Proposal): Fact {
    const acceptors = this.#votes.get(slot * BALLOTS + ballot)?.acceptors ?? new Set();
    return fact`"${formatValue(value)}" was chosen for slot ${slot} in ballot ${ballot}: accepted by ${this.#names(acceptors)}`;
  }

  #describeBestVote(slot: number): Fact {
    let best: Vote | null = null;
    for (const [key, vote] of this.#votes)
      if (Math.floor(key / BALLOTS) === slot && vote.acceptors.size >= (best?.acceptors.size ?? 0))
        best = vote;
    return best === null || best.acceptors.size === 0
      ? fact`no acceptor has accepted a value for that slot`
      : fact`the most widely accepted value is "${formatValue(best.value)}", persisted by ${this.#names(best.acceptors)}; a majority is ${this.#majority}`;
  }

  #names(ids: ReadonlySet<NodeId>): string {
    return [...ids].map((id) => this.#reporter.name(id)).join(' ');
  }
}

/** Compares by ballot and command, which suffices because a ballot creates one value per slot. */
function isSameCommand(a: Value, b: Value): boolean {
  return (
    a === b || (a.madeIn === b.madeIn && JSON.stringify(a.command) === JSON.stringify(b.command))
  );
}
