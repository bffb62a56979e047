import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact, type Fact } from '../../../../checker/verdict/fact.ts';
import type { Judge } from '../../../kit/judge.ts';
import type { PaxosView } from '../observer.ts';
import { sameValue, valueText, type Proposal, type Value } from '../value.ts';

/** Below 2^53 for ballots below 2^21. */
const BALLOTS = 0x20_0000;

/** What one ballot does with one slot. */
interface Vote {
  readonly proposer: NodeId;
  readonly value: Value;
  /** Acceptors that have it on disk, now or once. */
  readonly acceptors: Set<NodeId>;
}

/** Values that are chosen, as nobody inside can see it: accepted by a majority in one ballot (Lamport 2001, §2.2). */
export class Decisions {
  readonly #judge: Judge;
  readonly #majority: number;
  readonly #votes = new Map<number, Vote>();
  /** By slot. */
  readonly #chosen: (Proposal | undefined)[] = [];
  /** By slot: values that were made of a client's request. */
  readonly #asked: (Value[] | undefined)[] = [];

  constructor(judge: Judge, servers: number) {
    this.#judge = judge;
    this.#majority = (servers >> 1) + 1;
  }

  requested(slot: number, value: Value): void {
    (this.#asked[slot] ??= []).push(value);
  }

  chosenAt(slot: number): Value | null {
    return this.#chosen[slot]?.value ?? null;
  }

  /** A leader proposes. */
  proposed({ id, ballot }: PaxosView, slot: number, value: Value): void {
    const key = slot * BALLOTS + ballot;
    const vote = this.#votes.get(key);
    if (vote === undefined) this.#votes.set(key, { proposer: id, value, acceptors: new Set() });
    else if (vote.proposer !== id || !sameValue(vote.value, value))
      this.#judge.violated(
        'one-value-a-ballot',
        [vote.proposer, id],
        fact`${this.#judge.name(id)} proposes "${valueText(value)}" for slot ${slot} in ballot ${ballot}, in which ${this.#judge.name(vote.proposer)} proposed "${valueText(vote.value)}".`,
        [fact`an acceptor cannot tell the two proposals apart, and both may be counted as chosen`],
      );
    const chosen = this.#chosen[slot];
    if (chosen === undefined || chosen.ballot >= ballot || sameValue(chosen.value, value)) return;
    this.#judge.violated(
      'chosen-survives',
      [id],
      fact`${this.#judge.name(id)} proposes "${valueText(value)}" for slot ${slot} in ballot ${ballot}, although another value is chosen there.`,
      [
        this.#told(chosen),
        fact`a majority of promises tells of it: the value accepted at the highest ballot has to be proposed again`,
      ],
    );
  }

  /** An acceptor has this on its disk. */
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
      this.#judge.violated(
        'agreement',
        [],
        fact`"${valueText(value)}" is chosen for slot ${slot} in ballot ${ballot}, where "${valueText(known.value)}" was chosen before.`,
        [this.#told(known)],
      );
      return;
    }
    this.#chosen[slot] = proposal;
    const asked = this.#asked[slot] ?? [];
    if (value.command !== null && !asked.some((one) => saysTheSame(one, value)))
      this.#judge.violated(
        'validity',
        [],
        fact`"${valueText(value)}" is chosen for slot ${slot}, and no client has asked for that.`,
      );
  }

  /** A server takes the value for chosen. */
  learned({ id }: PaxosView, slot: number, value: Value): void {
    const chosen = this.#chosen[slot];
    if (chosen !== undefined && sameValue(chosen.value, value)) return;
    this.#judge.violated(
      'learned-is-chosen',
      [id],
      fact`${this.#judge.name(id)} takes "${valueText(value)}" for chosen in slot ${slot}, which it is not.`,
      [chosen === undefined ? this.#mostAccepted(slot) : this.#told(chosen)],
    );
  }

  #told({ slot, ballot, value }: Proposal): Fact {
    const acceptors = this.#votes.get(slot * BALLOTS + ballot)?.acceptors ?? new Set();
    return fact`"${valueText(value)}" was chosen for slot ${slot} in ballot ${ballot}: accepted by ${this.#names(acceptors)}`;
  }

  #mostAccepted(slot: number): Fact {
    let most: Vote | null = null;
    for (const [key, vote] of this.#votes)
      if (Math.floor(key / BALLOTS) === slot && vote.acceptors.size >= (most?.acceptors.size ?? 0))
        most = vote;
    return most === null || most.acceptors.size === 0
      ? fact`nobody has accepted anything there`
      : fact`on disk in one ballot: "${valueText(most.value)}" at ${this.#names(most.acceptors)}; ${this.#majority} are a majority`;
  }

  #names(ids: ReadonlySet<NodeId>): string {
    return [...ids].map((id) => this.#judge.name(id)).join(' ');
  }
}

/** One leader proposes one value made in its ballot for a slot. */
function saysTheSame(a: Value, b: Value): boolean {
  return (
    a === b || (a.madeIn === b.madeIn && JSON.stringify(a.command) === JSON.stringify(b.command))
  );
}
