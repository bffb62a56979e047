import { fact, type FactOrText } from '../verdict/fact.ts';
import { canonicalJson, formatRequest, type Dialect } from '../../history/index.ts';
import { inline, visible } from '../../util/index.ts';
import { CheckError } from '../check-error.ts';
import { MODELS } from './catalogue.ts';
import { appendStore } from './kv-store.ts';
import { setByElement } from './containers.ts';
import type { Call, Model } from './model.ts';

/** The maximum length of a state in a message. Longer ones are truncated. */
const MAX_STATE_LENGTH = 160;

/** The required members of a specification, for error messages. */
export const SPECIFICATION_SHAPE = '{ name, functions: [...], init(initial), step(state, call) }';

interface Mode {
  /** Skips the validation of `step`, which costs more than the step. */
  readonly isTrusted?: boolean;
  /** If set, calls are assumed to be interchangeable between processes until this is called. */
  readonly onProcessRead?: () => void;
}

/**
 * Wraps a user-defined sequential specification and validates it as it runs. It throws a
 * descriptive CheckError if a function is missing or throws, or if `step` is nondeterministic or
 * mutates its arguments.
 */
export class Specification implements Model {
  readonly name: string;
  readonly functions: readonly string[];
  readonly byProcess: boolean;
  readonly usesInitial: boolean;
  readonly partition?: ((call: Call) => unknown) | null;
  readonly #model: Model;
  readonly #mode: Mode;

  private constructor(model: Model, mode: Mode) {
    this.#model = model;
    this.#mode = mode;
    this.name = model.name;
    this.functions = model.functions;
    this.byProcess = model.byProcess ?? mode.onProcessRead === undefined;
    this.usesInitial = model.usesInitial ?? false;
    const { partition } = model;
    const partitionOf = (call: Call): unknown =>
      this.#invoke('partition', () => model.partition!(call), call);
    if (partition !== undefined) this.partition = partition === null ? null : partitionOf;
  }

  /**
   * Wraps a user-defined model. Built-in models are returned unchanged.
   * @throws CheckError if a required member is missing.
   */
  static of(model: Model): Model {
    if (model instanceof Specification || BUILT_IN_MODELS.includes(model)) return model;
    const problem = findShapeProblem(model);
    if (problem !== undefined)
      throwInvalidSpecification(getName(model), problem, SPECIFICATION_SHAPE);
    return new Specification(model, {});
  }

  /** Wraps one of splitbrain's own models, which is explained like a user-defined one. */
  static trust(model: Model): Model {
    return new Specification({ byProcess: false, ...model }, { isTrusted: true });
  }

  /**
   * Runs a check, first treating equal calls of different processes as one, which is much faster.
   * That result stands only if the model never read `process`. Otherwise the check is repeated.
   */
  checkWithSymmetry<Result>(run: (model: Specification) => Result): Result {
    if (this.#model.byProcess !== undefined) return run(this);
    const seen = { process: false };
    const onProcessRead = (): void => {
      seen.process = true;
      throw new RangeError('the model reads the process');
    };
    try {
      const result = run(new Specification(this.#model, { onProcessRead }));
      if (!seen.process) return result;
    } catch (error) {
      if (!seen.process) throw error;
    }
    return run(this);
  }

  init(initial: unknown): unknown {
    const state = this.#invoke('init', () => this.#model.init(initial));
    if (state === undefined)
      throwInvalidSpecification(
        this.name,
        'init() returned undefined',
        'the state before the first operation',
      );
    this.identity(state);
    return state;
  }

  step(state: unknown, recorded: Call): unknown {
    if (this.#mode.isTrusted === true) return this.#model.step(state, recorded);
    const call = this.#watch(recorded);
    const before = this.#serializeArguments(state, call);
    const after = this.#invoke('step', () => this.#model.step(state, call), call, state);
    const name = after === undefined ? undefined : this.identity(after, call);
    if (this.#serializeArguments(state, call) !== before)
      throwInvalidSpecification(
        this.name,
        `step() mutated its arguments at ${this.#formatCall(call)}`,
        'a new state: `{ ...state, left: state.left - 1 }` or `[...state, value]`',
      );
    if (after === false && typeof state !== 'boolean' && state !== null)
      throwInvalidSpecification(
        this.name,
        `step() returned false at ${this.#formatCall(call)} in the state ${this.formatState(state)}`,
        'the next state, or undefined if the call cannot have this result',
      );
    const again = this.#invoke('step', () => this.#model.step(state, call), call, state);
    if ((again === undefined ? undefined : this.identity(again, call)) !== name)
      throwInvalidSpecification(
        this.name,
        `step() returned two different results for ${this.#formatCall(call)} in the state ${this.formatState(state)}`,
        'a deterministic function: no clock, no randomness and no data outside the state',
      );
    return after;
  }

  identity(state: unknown, call?: Call): string {
    if (this.#model.identity !== undefined)
      return this.#invoke('identity', () => this.#model.identity!(state), call);
    const unserializable = findUnserializablePart(state, []);
    if (unserializable !== undefined)
      throwInvalidSpecification(
        this.name,
        `${call === undefined ? 'init()' : `step() at ${this.#formatCall(call)}`} returned a state that cannot be compared: ${unserializable}`,
        'plain data (numbers, strings, arrays, objects), or a function identity(state) that returns equal strings for equal states',
      );
    return canonicalJson(state);
  }

  /** Whether `init` declares no parameter and starts from some other state than `initial`. */
  ignoresInitial(initial: unknown): boolean {
    if (this.#model.init.length > 0) return false;
    const state = this.init(initial);
    return (
      this.identity(state) === this.identity(this.init(null)) &&
      stringifyState(state) !== stringifyState(initial)
    );
  }

  /**
   * Whether the model distinguishes an operation that ran and was rejected from one that never ran.
   */
  get handlesRefusals(): boolean {
    return this.#model.refuses !== undefined;
  }

  get hasPureCalls(): boolean {
    return this.#model.isPure !== undefined;
  }

  /** Whether it is a user's model, as opposed to one of splitbrain's that is explained like one. */
  get isUserDefined(): boolean {
    return this.#mode.isTrusted !== true;
  }

  /** Whether the call is possible in the initial state and leaves it unchanged. */
  keepsInitialState(call: Call, initial: unknown): boolean {
    const state = this.init(initial);
    return this.tryIdentity(this.tryStep(state, call)) === this.identity(state);
  }

  /** Like `step`, for a call that may never have been made in this state. The model may throw. */
  tryStep(state: unknown, call: Call): unknown {
    try {
      return this.#model.step(state, call);
    } catch {
      return undefined;
    }
  }

  /** Like `identity`, for a result of `tryStep`. */
  tryIdentity(state: unknown): string | undefined {
    try {
      return state === undefined ? undefined : this.identity(state);
    } catch {
      return undefined;
    }
  }

  isPure(call: Call): boolean {
    return this.#invoke('isPure', () => this.#model.isPure?.(this.#watch(call)) ?? false, call);
  }

  isTotal(call: Call): boolean {
    return this.#invoke('isTotal', () => this.#model.isTotal?.(this.#watch(call)) ?? false, call);
  }

  isBlind(call: Call): boolean {
    return this.#invoke('isBlind', () => this.#model.isBlind?.(this.#watch(call)) ?? false, call);
  }

  commutes(call: Call): boolean {
    return this.#invoke('commutes', () => this.#model.commutes?.(this.#watch(call)) ?? false, call);
  }

  observes(call: Call): boolean {
    return this.#invoke('observes', () => this.#model.observes?.(call) ?? true, call);
  }

  refuses(call: Call, error: string | null, dialect: Dialect): boolean {
    return this.#invoke(
      'refuses',
      () => this.#model.refuses?.(call, error, dialect) ?? false,
      call,
    );
  }

  complaint(call: Call): string | undefined {
    return this.#invoke('complaint', () => this.#model.complaint?.(call), call);
  }

  telling(calls: readonly Call[]): Model | undefined {
    const telling = this.#invoke('telling', () => this.#model.telling?.(calls));
    if (telling === undefined) return undefined;
    const checked = Specification.of(telling);
    return checked instanceof Specification
      ? new Specification(checked.#model, this.#mode)
      : checked;
  }

  /** Describes a client's call and its result, using `describeCall` if the specification has it. */
  formatClientCall(client: string, call: Call): FactOrText {
    const action = this.#model.createCallFact?.(call);
    if (action !== undefined) return inline(fact`${client} ${action}`);
    const description = this.#invoke(
      'describeCall',
      () => this.#model.describeCall?.(this.#watch(call)),
      call,
    );
    if (description !== undefined) return `${client} ${visible(description)}`;
    const result =
      call.output === undefined ? '' : ` -> ${visible(truncate(canonicalJson(call.output)))}`;
    return `${client}'s ${this.#formatCall(call)}${call.outcome === 'refused' ? ', rejected' : result}`;
  }

  formatState(state: unknown): string {
    const description = this.#invoke('describeState', () => this.#model.describeState?.(state));
    return visible(description ?? truncate(stringifyState(state)));
  }

  #watch(call: Call): Call {
    const { onProcessRead } = this.#mode;
    if (onProcessRead === undefined) return call;
    const { f, key, input, output, outcome } = call;
    return {
      f,
      get process() {
        onProcessRead();
        return call.process;
      },
      key,
      input,
      output,
      outcome,
    };
  }

  /** Serializes the arguments of `step`, so that a mutation can be detected. */
  #serializeArguments(state: unknown, { key, input, output }: Call): string {
    return `${this.identity(state)} ${canonicalJson([key, input, output])}`;
  }

  #formatCall({ f, key, input }: Call): string {
    return formatRequest({ f, key, input }, MAX_STATE_LENGTH);
  }

  #invoke<Result>(name: string, run: () => Result, call?: Call, state?: unknown): Result {
    try {
      return run();
    } catch (error) {
      if (error instanceof CheckError) throw error;
      const where = call === undefined ? '' : ` at ${this.#formatCall(call)}`;
      const when = state === undefined ? '' : ` in the state ${truncate(stringifyState(state))}`;
      return throwInvalidSpecification(
        this.name,
        `${name}() threw${where}${when}: ${String(error)}${formatThrowSite(error)}`,
        'a return value for every operation in the history',
      );
    }
  }
}

/** See {@link Specification.trust}. */
export const trustModel = <State>(model: Model<State>): Model => Specification.trust(model);

export const isOwnModel = (model: unknown): model is Specification =>
  model instanceof Specification && model.isUserDefined;

const BUILT_IN_MODELS: readonly Model[] = [...MODELS, appendStore, setByElement];

function throwInvalidSpecification(name: string, problem: string, expected: string): never {
  throw new CheckError(
    {},
    `the specification "${name}" is invalid: ${problem}`,
    expected,
    'Nothing was checked. Fix the specification.',
  );
}

const getName = (model: { readonly name?: unknown }): string =>
  typeof model.name === 'string' ? model.name : '(unnamed)';

/**
 * Describes the first required member that `model` lacks. Returns undefined if it is a valid
 * specification.
 */
export function findShapeProblem(model: object): string | undefined {
  const { name, functions, init, step } = model as Readonly<Record<string, unknown>>;
  if (typeof name !== 'string' || name === '') return 'it has no name';
  if (!Array.isArray(functions) || !functions.every((f) => typeof f === 'string'))
    return 'it has no `functions` array with the names of its operations';
  if (typeof init !== 'function') return 'it has no init() function';
  return typeof step === 'function' ? undefined : 'it has no step() function';
}

/** Describes the first part of a state that canonical JSON cannot represent, with its path. */
function findUnserializablePart(value: unknown, path: readonly string[]): string | undefined {
  const at = path.length === 0 ? '' : ` at ${path.join('.')}`;
  if (path.length > 1_000) return 'it contains a circular reference';
  if (typeof value === 'function' || typeof value === 'symbol') return `a ${typeof value}${at}`;
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) {
    const type = Object.getPrototypeOf(value) as { constructor?: { name?: string } } | null;
    const name = type?.constructor?.name ?? 'Object';
    // Objects such as Map and Set have no enumerable fields, so all of them would compare equal.
    if (value instanceof Promise) return `a Promise${at}; step() must not be async`;
    if (Object.keys(value).length === 0 && name !== 'Object') return `a ${name}${at}`;
  }
  for (const [key, part] of Object.entries(value)) {
    const unserializable = findUnserializablePart(part, [...path, key]);
    if (unserializable !== undefined) return unserializable;
  }
  return undefined;
}

function stringifyState(state: unknown): string {
  try {
    return canonicalJson(state);
  } catch {
    return String(state);
  }
}

function truncate(text: string): string {
  return text.length <= MAX_STATE_LENGTH ? text : `${text.slice(0, MAX_STATE_LENGTH - 3)}...`;
}

/** Returns the top stack frame of the error, which is the line of the specification that threw. */
function formatThrowSite(error: unknown): string {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const line = /^\s+at .*$/m.exec(stack)?.[0].trim();
  return line === undefined ? '' : ` (${line})`;
}
