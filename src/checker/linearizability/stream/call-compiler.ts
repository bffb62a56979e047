import { ValueTable, type Dialect, type Status } from '../../../history/index.ts';
import type { Call, Model } from '../../models/model.ts';
import { isRegisterModel, isFailedComparison, type RegisterModel } from '../../models/register.ts';
import { CAS, OTHER, READ, WRITE, type Machine } from '../search/machine.ts';
import { isUnknownRead } from '../compile/search-tasks.ts';
import { ModelMachine } from '../search/model-machine.ts';
import { RegisterMachine } from '../search/register-machine.ts';

/** The maximum number of distinct calls between two quiescent points. */
const MAX_CALLS = 1 << 24;

/**
 * An operation of a history that is still being recorded. `status` is undefined until it completes.
 */
export interface RunningCall {
  readonly f: string;
  readonly process: number | string;
  readonly key: unknown;
  readonly input: unknown;
  output: unknown;
  status: Status | undefined;
  error: string | null;
}

/** Converts the running operations on one object to actions of a state machine. */
export class CallCompiler {
  readonly machine: Machine;
  readonly #model: Model;
  readonly #dialect: Dialect;
  readonly #values = new ValueTable();
  readonly #registers: RegisterMachine | undefined;
  readonly #others: ModelMachine | undefined;

  constructor(model: Model, dialect: Dialect) {
    this.#model = model;
    this.#dialect = dialect;
    if (isRegisterModel(model)) this.machine = this.#registers = new RegisterMachine();
    else this.machine = this.#others = new ModelMachine(model, MAX_CALLS);
  }

  /** Interns a state and returns its number. */
  state(value: unknown): number {
    return this.#others?.state(value) ?? this.#values.intern(value ?? null);
  }

  /** Returns the state that a state number stands for. */
  value(state: number): unknown {
    return this.#others === undefined ? this.#values.decode(state) : this.#others.stateValue(state);
  }

  initial(): number {
    return this.state(this.#model.init(this.#dialect.initial ?? null));
  }

  /** The number of interned entries, which replacing the compiler would free. */
  get size(): number {
    return this.#others?.size ?? this.#registers!.size;
  }

  /**
   * Returns the action for a call, given what is known of its outcome. Returns -1 if it has no
   * effect and observes nothing.
   */
  action(call: RunningCall): number {
    return isRegisterModel(this.#model)
      ? this.#registerAction(this.#model, call)
      : this.#modelAction(call);
  }

  #registerAction(model: RegisterModel, call: RunningCall): number {
    const machine = this.#registers!;
    const code = (value: unknown): number => this.#values.intern(value ?? null);
    const known = call.status === 'ok';
    const f = model.registerFunction(call.f);
    if (f === 'read') {
      const unknown = call.output === null && this.#dialect.nilRead === 'unknown';
      if (!known || call.output === undefined || unknown) return -1;
      return machine.action(READ, code(call.output), 0);
    }
    if (f === 'cas') {
      const [from, to] = call.input as [unknown, unknown];
      const comparisonFailed =
        call.status === 'fail'
          ? isFailedComparison(call.error, this.#dialect)
          : known && call.output === false;
      if (call.status === 'fail' && !comparisonFailed) return -1;
      return machine.action(comparisonFailed ? OTHER : CAS, code(from), code(to));
    }
    if (call.status === 'fail') return -1;
    return machine.action(WRITE, 0, f === 'delete' ? code(null) : code(call.input));
  }

  #modelAction(call: RunningCall): number {
    const base: Call = {
      f: call.f,
      process: call.process,
      key: call.key,
      input: call.input,
      output: call.status === 'ok' ? call.output : undefined,
      outcome: call.status === 'ok' ? 'ok' : 'unknown',
    };
    const declined =
      (call.status === 'fail' && this.#model.refuses?.(base, call.error, this.#dialect) === true) ||
      (call.f === 'cas' && call.status === 'ok' && call.output === false);
    if (call.status === 'fail' && !declined) return -1;
    const whole: Call = declined ? { ...base, outcome: 'refused' } : base;
    const pure = this.#model.isPure?.(whole) ?? false;
    const isUnknown = isUnknownRead(this.#model, base, this.#dialect);
    if (pure && (call.status === undefined || call.status === 'info' || isUnknown)) return -1;
    return this.#others!.action(whole);
  }
}
