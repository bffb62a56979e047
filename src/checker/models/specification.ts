import { canonicalJson } from '../../history/canonical-json.ts';
import type { Dialect } from '../../history/history.ts';
import { requestText } from '../../history/formats/operation-text.ts';
import { visible } from '../../util/text/visible.ts';
import { CheckError } from '../check-error.ts';
import { MODELS } from './catalogue.ts';
import { appendStore } from './kv-store.ts';
import { setByElement } from './containers.ts';
import type { Call, Model } from './model.ts';

/** A longer state is shown by its beginning. */
const LONGEST_STATE = 160;

/** For refusals. */
export const SPECIFICATION_SHAPE = '{ name, functions: [...], init(initial), step(state, call) }';

/**
 * A sequential specification that somebody else wrote. It does what the original does, and says in words when that cannot judge
 * anything: when a function is missing or throws, when it answers twice in two ways, or changes what it was given.
 */
export class Specification implements Model {
  readonly name: string;
  readonly functions: readonly string[];
  readonly byProcess: boolean;
  readonly usesInitial: boolean;
  readonly partition?: ((call: Call) => unknown) | null;
  readonly #model: Model;

  private constructor(model: Model) {
    this.#model = model;
    this.name = model.name;
    this.functions = model.functions;
    this.byProcess = model.byProcess ?? false;
    this.usesInitial = model.usesInitial ?? false;
    const { partition } = model;
    const asked = (call: Call): unknown =>
      this.#ask('partition', () => model.partition!(call), call);
    if (partition !== undefined) this.partition = partition === null ? null : asked;
  }

  /** The specification behind a model; the data types that come with the checker stay as they are. @throws CheckError */
  static of(model: Model): Model {
    if (model instanceof Specification || OURS.includes(model)) return model;
    const problem = shapeProblem(model);
    if (problem !== undefined) refuse(nameOf(model), problem, SPECIFICATION_SHAPE);
    return new Specification(model);
  }

  init(initial: unknown): unknown {
    const state = this.#ask('init', () => this.#model.init(initial));
    if (state === undefined)
      refuse(this.name, 'init gave no state', 'the state before the first operation');
    this.identity(state);
    return state;
  }

  step(state: unknown, call: Call): unknown {
    const before = this.#given(state, call);
    const after = this.#ask('step', () => this.#model.step(state, call), call, state);
    const name = after === undefined ? undefined : this.identity(after, call);
    if (this.#given(state, call) !== before)
      refuse(
        this.name,
        `step changed what it was given, at ${this.#place(call)}`,
        'a new state: `{ ...state, left: state.left - 1 }` or `[...state, value]`',
      );
    if (after === false && typeof state !== 'boolean' && state !== null)
      refuse(
        this.name,
        `step gave false at ${this.#place(call)}, where the state had been ${this.stateText(state)}`,
        'the next state, or undefined when the call cannot end like this',
      );
    const again = this.#ask('step', () => this.#model.step(state, call), call, state);
    if ((again === undefined ? undefined : this.identity(again, call)) !== name)
      refuse(
        this.name,
        `step gave two different answers for one state and one call: ${this.#place(call)} in the state ${this.stateText(state)}`,
        'the same answer every time: no clock, no chance, nothing kept outside the state',
      );
    return after;
  }

  identity(state: unknown, call?: Call): string {
    if (this.#model.identity !== undefined)
      return this.#ask('identity', () => this.#model.identity!(state), call);
    const strange = strangePart(state, []);
    if (strange !== undefined)
      refuse(
        this.name,
        `${call === undefined ? 'init' : `step, at ${this.#place(call)},`} gave a state that cannot be compared: ${strange}`,
        'plain data (numbers, texts, arrays, objects), or a function identity(state) that gives equal states an equal text',
      );
    return canonicalJson(state);
  }

  /** Whether `init` declares no parameter and starts from some other state than `initial`. */
  ignoresInitial(initial: unknown): boolean {
    if (this.#model.init.length > 0) return false;
    const state = this.init(initial);
    return (
      this.identity(state) === this.identity(this.init(null)) &&
      plainText(state) !== plainText(initial)
    );
  }

  /** Whether the model can tell a refused operation from one that did not happen. */
  get handlesRefusals(): boolean {
    return this.#model.refuses !== undefined;
  }

  /** Whether the call is possible in the initial state and leaves it unchanged. */
  keepsInitialState(call: Call, initial: unknown): boolean {
    const state = this.init(initial);
    try {
      const after = this.#model.step(state, call);
      return after !== undefined && this.identity(after) === this.identity(state);
    } catch {
      // A model may throw for a call that cannot come first.
      return false;
    }
  }

  isPure(call: Call): boolean {
    return this.#ask('isPure', () => this.#model.isPure?.(call) ?? false, call);
  }

  isTotal(call: Call): boolean {
    return this.#ask('isTotal', () => this.#model.isTotal?.(call) ?? false, call);
  }

  isBlind(call: Call): boolean {
    return this.#ask('isBlind', () => this.#model.isBlind?.(call) ?? false, call);
  }

  commutes(call: Call): boolean {
    return this.#ask('commutes', () => this.#model.commutes?.(call) ?? false, call);
  }

  observes(call: Call): boolean {
    return this.#ask('observes', () => this.#model.observes?.(call) ?? true, call);
  }

  refuses(call: Call, error: string | null, dialect: Dialect): boolean {
    return this.#ask('refuses', () => this.#model.refuses?.(call, error, dialect) ?? false, call);
  }

  complaint(call: Call): string | undefined {
    return this.#ask('complaint', () => this.#model.complaint?.(call), call);
  }

  telling(calls: readonly Call[]): Model | undefined {
    const telling = this.#ask('telling', () => this.#model.telling?.(calls));
    return telling === undefined ? undefined : Specification.of(telling);
  }

  /** What a client did and was told: in the specification's words, or as it was recorded. */
  subjectText(client: string, call: Call): string {
    const words = this.#ask('describeCall', () => this.#model.describeCall?.(call), call);
    if (words !== undefined) return `${client} ${visible(words)}`;
    const answer =
      call.output === undefined ? '' : ` -> ${visible(shortened(canonicalJson(call.output)))}`;
    return `${client}'s ${this.#place(call)}${call.outcome === 'refused' ? ', refused' : answer}`;
  }

  stateText(state: unknown): string {
    const words = this.#ask('describeState', () => this.#model.describeState?.(state));
    return visible(words ?? shortened(plainText(state)));
  }

  /** What step was given, to see whether it is still the same. */
  #given(state: unknown, { key, input, output }: Call): string {
    return `${this.identity(state)} ${canonicalJson([key, input, output])}`;
  }

  #place({ f, key, input }: Call): string {
    return requestText({ f, key, input }, LONGEST_STATE);
  }

  #ask<Answer>(name: string, ask: () => Answer, call?: Call, state?: unknown): Answer {
    try {
      return ask();
    } catch (error) {
      if (error instanceof CheckError) throw error;
      const where = call === undefined ? '' : ` at ${this.#place(call)}`;
      const when = state === undefined ? '' : ` in the state ${shortened(plainText(state))}`;
      return refuse(
        this.name,
        `${name} threw${where}${when}: ${String(error)}${thrownAt(error)}`,
        'an answer for every operation of the history',
      );
    }
  }
}

const OURS: readonly Model[] = [...MODELS, appendStore, setByElement];

function refuse(name: string, problem: string, expected: string): never {
  throw new CheckError(
    {},
    `the specification "${name}" cannot judge: ${problem}`,
    expected,
    'Correct the specification; nothing was judged.',
  );
}

const nameOf = (model: { readonly name?: unknown }): string =>
  typeof model.name === 'string' ? model.name : 'without a name';

/** What an object lacks to be a specification; undefined: nothing. */
export function shapeProblem(model: object): string | undefined {
  const { name, functions, init, step } = model as Readonly<Record<string, unknown>>;
  if (typeof name !== 'string' || name === '') return 'it has no name';
  if (!Array.isArray(functions) || !functions.every((f) => typeof f === 'string'))
    return 'it has no list `functions` of the operations that it knows';
  if (typeof init !== 'function') return 'it has no function init';
  return typeof step === 'function' ? undefined : 'it has no function step';
}

/** The part of a state that canonical JSON tells wrongly or not at all, and where it is. */
function strangePart(value: unknown, path: readonly string[]): string | undefined {
  const at = path.length === 0 ? '' : ` at ${path.join('.')}`;
  if (path.length > 1_000) return 'it contains itself';
  if (typeof value === 'function' || typeof value === 'symbol') return `a ${typeof value}${at}`;
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) {
    const type = Object.getPrototypeOf(value) as { constructor?: { name?: string } } | null;
    const name = type?.constructor?.name ?? 'Object';
    // Their contents are in no field: all of them would be equal.
    if (value instanceof Promise) return `a Promise${at}; step must not be async`;
    if (Object.keys(value).length === 0 && name !== 'Object') return `a ${name}${at}`;
  }
  for (const [key, part] of Object.entries(value)) {
    const strange = strangePart(part, [...path, key]);
    if (strange !== undefined) return strange;
  }
  return undefined;
}

function plainText(state: unknown): string {
  try {
    return canonicalJson(state);
  } catch {
    return String(state);
  }
}

function shortened(text: string): string {
  return text.length <= LONGEST_STATE ? text : `${text.slice(0, LONGEST_STATE - 3)}...`;
}

/** The line of the specification that threw. */
function thrownAt(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const line = /^\s+at .*$/m.exec(stack)?.[0].trim();
  return line === undefined ? '' : ` (${line})`;
}
