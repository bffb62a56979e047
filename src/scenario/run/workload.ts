import { Popularity } from '../../resilience/popularity.ts';
import { keyName } from '../../protocols/kit/key-value.ts';
import type { OperationRequest, ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import type { RandomStream } from '../../sim/engine/random.ts';
import type { WorkloadPlan } from '../scenario.ts';

/** What all clients of a run share: written values are unique over all of them. */
export interface WorkloadState {
  nextValue: number;
  /** By key: the value some client last saw or wrote; a good guess for a compare-and-set. Null: nobody will make one. */
  readonly lastSeen: Map<string, unknown> | null;
}

/** What a plan lets its clients draw from. */
interface Choices {
  readonly keys: readonly string[];
  readonly popularity: Popularity | null;
  /** Each operation as often as it weighs. */
  readonly bag: readonly string[];
}

/** The same for all clients of all runs of a scenario. */
const choicesByPlan = new WeakMap<WorkloadPlan, Choices>();

function choicesOf(plan: WorkloadPlan): Choices {
  let choices = choicesByPlan.get(plan);
  if (choices === undefined) {
    const { keys, skew = 0, mix } = plan;
    choices = {
      keys: Array.from({ length: keys }, (_, index) => keyName(index)),
      popularity: skew === 0 ? null : new Popularity(keys, skew),
      bag: mix.flatMap(({ f, weight }) => new Array<string>(weight).fill(f)),
    };
    choicesByPlan.set(plan, choices);
  }
  return choices;
}

/** Draws one client's operations from its own stream. */
export class OperationSource {
  readonly #plan: WorkloadPlan;
  readonly #state: WorkloadState;
  readonly #stream: RandomStream;
  readonly #bag: readonly string[];
  readonly #keys: readonly string[];
  /** Null: all keys are wanted alike. */
  readonly #popularity: Popularity | null;
  readonly #valueOf: ProtocolDefinition['valueFor'];
  #drawn = 0;

  /** `valueOf`: the protocol's own values; undefined: numbers. */
  constructor(
    plan: WorkloadPlan,
    state: WorkloadState,
    stream: RandomStream,
    valueOf?: ProtocolDefinition['valueFor'],
  ) {
    this.#plan = plan;
    this.#valueOf = valueOf;
    this.#state = state;
    this.#stream = stream;
    const { keys, popularity, bag } = choicesOf(plan);
    this.#keys = keys;
    this.#popularity = popularity;
    this.#bag = bag;
  }

  /** The next operation, or null when this client has done its share. */
  next(): OperationRequest | null {
    if (this.#drawn >= this.#plan.operations) return null;
    this.#drawn += 1;
    const f = this.#stream.pick(this.#bag);
    const key =
      this.#popularity === null
        ? this.#stream.pick(this.#keys)
        : this.#keys[this.#popularity.draw(this.#stream)]!;
    const value =
      this.#valueOf === undefined
        ? this.#valueFor(f, key)
        : this.#valueOf(f, key, this.#keys, this.#stream);
    return { f, key, value };
  }

  thinkUs(): number {
    return this.#stream.between(this.#plan.thinkMinUs, this.#plan.thinkMaxUs);
  }

  #valueFor(f: string, key: string): unknown {
    switch (f) {
      case 'read':
      case 'delete':
      case 'increment':
        return null;
      case 'cas':
        return [this.#expected(key), this.#newValue()];
      case 'add':
        return 1;
      case 'append':
        return `${String(this.#newValue())} `;
      default:
        return this.#newValue();
    }
  }

  #newValue(): number {
    if (this.#plan.values !== 'unique') return 1 + this.#stream.below(this.#plan.values);
    this.#state.nextValue += 1;
    return this.#state.nextValue;
  }

  #expected(key: string): unknown {
    return this.#plan.values === 'unique'
      ? (this.#state.lastSeen?.get(key) ?? null)
      : this.#newValue();
  }
}
