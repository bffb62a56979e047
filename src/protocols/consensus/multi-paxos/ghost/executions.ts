import type { NodeId } from '../../../../sim/engine/env.ts';
import { fact } from '../../../../checker/verdict/fact.ts';
import type { Judge } from '../../../kit/judge.ts';
import type { ApplyResult, KeyValueMachine, Witness } from '../../key-value/index.ts';
import type { PaxosView } from '../observer.ts';
import { sameValue, valueText, type Value } from '../value.ts';

/** What a state machine of our own came to at a slot. */
interface Expected {
  readonly value: Value;
  readonly result: ApplyResult;
  readonly stateHash: number;
  /** The command repeats one that took effect before. */
  readonly repeats: boolean;
}

/** Executed once, in order, by a state machine of our own: what every server's state is measured against. */
export class Executions {
  readonly #judge: Judge;
  readonly #reference: KeyValueMachine;
  readonly #witness: Witness;
  /** By slot, from 1. */
  readonly #expected: (Expected | undefined)[] = [undefined];
  /** Highest sequence executed, by session. */
  readonly #sequences = new Map<number, number>();
  /** By server. */
  readonly #executed: number[] = [];

  constructor(judge: Judge, reference: KeyValueMachine, witness: Witness) {
    this.#judge = judge;
    this.#reference = reference;
    this.#witness = witness;
  }

  started(node: NodeId): void {
    this.#executed[node] = 0;
  }

  executed({ id }: PaxosView, slot: number, value: Value, result: ApplyResult, hash: number): void {
    const before = this.#executed[id] ?? 0;
    this.#executed[id] = slot;
    if (slot !== before + 1)
      this.#judge.violated(
        'executed-in-order',
        [id],
        fact`${this.#judge.name(id)} executed slot ${slot} right after slot ${before}.`,
        [fact`another server may find a command in between`],
      );
    if (slot === this.#expected.length) this.#expected.push(this.#execute(slot, value));
    const expected = this.#expected[slot];
    if (expected === undefined) return;
    // Two values for one slot are a matter of agreement; what follows from them is no news.
    if (!sameValue(expected.value, value)) return;
    if (expected.stateHash !== hash || !sameResult(expected.result, result))
      this.#otherState(id, slot, value, result, expected);
  }

  #execute(slot: number, value: Value): Expected {
    const { command, madeIn } = value;
    const result = this.#reference.apply({ index: slot, ...value });
    if (command !== null)
      this.#witness.applied(
        { index: slot, term: madeIn, command },
        result,
        this.#reference.read(command.key),
      );
    const last = command === null ? 0 : (this.#sequences.get(command.session) ?? 0);
    const repeats = command !== null && command.session > 0 && command.sequence <= last;
    if (command !== null && !repeats) this.#sequences.set(command.session, command.sequence);
    return { value, result, stateHash: this.#reference.stateHash, repeats };
  }

  #otherState(
    id: NodeId,
    slot: number,
    value: Value,
    result: ApplyResult,
    expected: Expected,
  ): void {
    const name = this.#judge.name(id);
    const because = [
      fact`${name} answered ${JSON.stringify(result)}, the reference ${JSON.stringify(expected.result)}`,
    ];
    if (expected.repeats)
      this.#judge.violated(
        'exactly-once',
        [id],
        fact`${name} executed "${valueText(value)}" a second time, in slot ${slot}.`,
        [...because, fact`its client repeats a command that took effect before`],
      );
    else
      this.#judge.violated(
        'state-machines-agree',
        [id],
        fact`${name} reached another state than the reference by "${valueText(value)}" in slot ${slot}.`,
        because,
      );
  }
}

function sameResult(a: ApplyResult, b: ApplyResult): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
