import { aboutEntry } from '../../../kit/violation-subject.ts';
import type { NodeId } from '../../../../sim/index.ts';
import { fact } from '../../../../checker/index.ts';
import type { ViolationReporter } from '../../../kit/violations.ts';
import type { ApplyResult, KeyValueMachine, Witness } from '../../key-value/index.ts';
import type { PaxosView } from '../observer.ts';
import { sameValue, formatValue, type Value } from '../value.ts';

/** State of the reference state machine after a slot. */
interface Expected {
  readonly value: Value;
  readonly result: ApplyResult;
  readonly stateHash: number;
  /** True if the command is a duplicate of one that already took effect. */
  readonly repeats: boolean;
}

/**
 * Executes each slot once, in order, on a reference state machine and compares every server with
 * it.
 */
export class Executions {
  readonly #reporter: ViolationReporter;
  readonly #reference: KeyValueMachine;
  readonly #witness: Witness;
  /** Indexed by slot, starting at 1. */
  readonly #expected: (Expected | undefined)[] = [undefined];
  /** Highest executed sequence number of each session. */
  readonly #sequences = new Map<number, number>();
  /** Last executed slot of each server. */
  readonly #executed: number[] = [];

  constructor(reporter: ViolationReporter, reference: KeyValueMachine, witness: Witness) {
    this.#reporter = reporter;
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
      this.#reporter.violated(
        'executed-in-order',
        [id],
        aboutEntry(
          slot,
          fact`${this.#reporter.name(id)} executed slot ${slot} right after slot ${before}.`,
        ),
        [fact`another server may execute a command in one of the skipped slots`],
      );
    if (slot === this.#expected.length) this.#expected.push(this.#execute(slot, value));
    const expected = this.#expected[slot];
    if (expected === undefined) return;
    // The `agreement` invariant reports two values for one slot, so do not report the consequence
    // too.
    if (!sameValue(expected.value, value)) return;
    if (expected.stateHash !== hash || !sameResult(expected.result, result))
      this.#reportDivergence(id, slot, value, result, expected);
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

  #reportDivergence(
    id: NodeId,
    slot: number,
    value: Value,
    result: ApplyResult,
    expected: Expected,
  ): void {
    const name = this.#reporter.name(id);
    const reasons = [
      fact`${name} returned ${JSON.stringify(result)}; the reference returned ${JSON.stringify(expected.result)}`,
    ];
    if (expected.repeats)
      this.#reporter.violated(
        'exactly-once',
        [id],
        aboutEntry(
          slot,
          fact`${name} executed "${formatValue(value)}" a second time, in slot ${slot}.`,
        ),
        [...reasons, fact`the client retried a command that had already taken effect`],
      );
    else
      this.#reporter.violated(
        'state-machines-agree',
        [id],
        aboutEntry(
          slot,
          fact`${name} diverged from the reference state machine when it executed "${formatValue(value)}" in slot ${slot}.`,
        ),
        reasons,
      );
  }
}

function sameResult(a: ApplyResult, b: ApplyResult): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
