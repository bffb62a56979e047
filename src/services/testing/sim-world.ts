import { wasChecked } from '../../checker/index.ts';
import { checkKeys, describeValue, isError } from '../../util/index.ts';
import {
  assertSynchronous,
  checkNodes,
  checkRules,
  readRequestWindow,
  type Rule,
  type Rules,
  type RunningSimulation,
  type UnsupportedFeatureError,
  type SimulatedRun,
} from '../../scenario/index.ts';
import type { Fault, Moment, NodeProgram, Trigger } from '../../sim/index.ts';
import { durationUs, FaultPlan } from './fault-plan.ts';
import { instantiateRules } from '../checks/rule-monitor.ts';
import { SIMULATION_DEFAULTS } from '../define/program-spec.ts';

/** The event that `sim.when()` waits for. `nth` selects an occurrence, and defaults to 1. */
export type Happening =
  | {
      /** The name of a mark, such as `leader` for `env.mark('leader', { term: 3 })`. */
      readonly mark: string;
      readonly node?: string;
      readonly where?: Readonly<Record<string, unknown>>;
      readonly nth?: number;
    }
  | {
      /** The type of a message. */
      readonly message: string;
      readonly from?: string;
      readonly to?: string;
      readonly on?: 'sent' | 'delivered';
      readonly nth?: number;
    }
  | {
      /** A request to a service, such as `POST /seats/*` or `SET lock *`. `*` is a wildcard. */
      readonly request: string;
      readonly from?: string;
      readonly to?: string;
      /** Defaults to `delivered`. `answered` fires when the response is sent. */
      readonly on?: 'sent' | 'delivered' | 'answered';
      readonly nth?: number;
      /** Counts requests only from this time on, such as `'3s'`. */
      readonly since?: string;
      /** Stops waiting at this time. */
      readonly before?: string;
      /** Stops waiting this long after the counting began. */
      readonly within?: string;
      /** Counts only requests on connections that were opened after the counting began. */
      readonly newConnection?: boolean;
    }
  | {
      /** The name of an operation that a client records, such as `add` for `record('add', ...)`. */
      readonly operation: string;
      readonly on?: 'invoked' | 'completed';
      readonly nth?: number;
    };

/** Thrown by `sim.run()` if a rule is violated or a node throws an uncaught exception. */
export class BrokenRule extends Error {
  readonly rule: string;
  readonly run: SimulatedRun;

  constructor(rule: string, sentence: string, run: SimulatedRun, cause?: unknown) {
    super(sentence, cause === undefined ? {} : { cause });
    this.name = 'BrokenRule';
    this.rule = rule;
    this.run = run;
  }
}

/** Thrown if a body adds a rule or a fault that can never apply. */
export class NotExercisedError extends Error {
  override readonly name = 'NotExercisedError';
}

function checkRule(name: unknown, rule: unknown): void {
  if (typeof name !== 'string' || typeof rule !== 'function')
    throw new TypeError(
      `expected a name and a function, such as ('one leader', () => true), got (${describeValue(name)}, ${describeValue(rule)})`,
    );
  checkRules({ [name]: rule });
}

function rejectLate(subject: string): never {
  throw new NotExercisedError(
    `${subject} was added after sim.run(), so it never applied. Add it before sim.run().`,
  );
}

/** The additional keys and the `on` values that each kind of trigger accepts. */
const TRIGGER_KINDS: Readonly<Record<string, { readonly keys: string[]; readonly on: string[] }>> =
  {
    mark: { keys: ['node', 'where'], on: [] },
    operation: { keys: ['on'], on: ['invoked', 'completed'] },
    request: {
      keys: ['from', 'to', 'on', 'since', 'before', 'within', 'newConnection'],
      on: ['sent', 'delivered', 'answered'],
    },
    message: { keys: ['from', 'to', 'on'], on: ['sent', 'delivered'] },
  };

function validateTrigger(trigger: Happening): void {
  const kinds = Object.keys(TRIGGER_KINDS);
  const kind = kinds.find((key) => key in trigger);
  if (kind === undefined)
    throw new TypeError(`sim.when(): expected one of the keys ${kinds.join(', ')}`);
  const { keys, on } = TRIGGER_KINDS[kind]!;
  checkKeys(
    'sim.when()',
    trigger,
    Object.fromEntries([kind, 'nth', ...keys].map((key) => [key, true])),
  );
  const edge = (trigger as { readonly on?: string }).on;
  if (edge !== undefined && !on.includes(edge))
    throw new TypeError(
      `sim.when(): on: expected one of ${on.join(', ')}, got ${JSON.stringify(edge)}`,
    );
}

function toTrigger(trigger: Happening): Trigger {
  validateTrigger(trigger);
  const { nth = 1 } = trigger;
  if ('mark' in trigger) {
    const { mark, node = null, where = {} } = trigger;
    return { kind: 'mark', mark, node, where, nth };
  }
  if ('operation' in trigger) {
    const edge = trigger.on === 'completed' ? 'complete' : 'invoke';
    return { kind: 'operation', id: trigger.operation, edge, nth };
  }
  if ('request' in trigger) {
    const { request, from = null, to = null, on = 'delivered' } = trigger;
    return {
      kind: 'request',
      request,
      from,
      to,
      on,
      nth,
      ...readRequestWindow(trigger, durationUs),
    };
  }
  const { message, from = null, to = null, on = 'delivered' } = trigger;
  return { kind: 'message', type: message, from, to, on, nth };
}

/**
 * Executes the simulation for {@link SimWorld.run}, after the body has added its rules and faults.
 */
export type Drive = (world: SimWorld) => Promise<SimulatedRun>;

/** The test options that `SimWorld` needs. */
interface BodyOptions {
  readonly duration?: string | undefined;
  readonly always?: Rules;
  readonly eventually?: Rules;
}

/**
 * The `sim` argument of a `simTest` body. Use it to add rules and faults, and then run the
 * simulation once.
 */
export class SimWorld implements RunningSimulation {
  /** The seed of the run. It is `1` in a planned run such as `1.p12`. */
  readonly seed: string;
  /** The seed, or the name of the planned run or experiment. @internal */
  runName: string;
  /** The result of the run, or null before {@link run} has finished. */
  result: SimulatedRun | null = null;
  /** Maps the name of each `sometimes` condition to whether this seed satisfied it. */
  readonly goals = new Map<string, boolean>();
  /** The virtual duration that was passed to {@link run}, in microseconds. */
  durationUs = 0;
  /** Whether the body passed a time to {@link run}. @internal */
  hasOwnDuration = false;
  /** True once the body has called {@link run}. */
  hasRun = false;
  /** The faults that the body has scheduled. Random faults are injected in addition to these. */
  readonly faults: Fault[] = [];
  /** The faults that were scheduled with `mayMiss()`. @internal */
  readonly optionalFaults = new Set<Fault>();
  /** Maps the name of each rule to whether the run has evaluated it. @internal */
  readonly evaluatedRules = new Map<string, boolean>();
  readonly rules: Record<string, Rule> = {};
  /** @internal */
  readonly eventualRules: Record<string, Rule> = {};
  readonly #duration: string | undefined;
  readonly #drive: Drive;
  readonly #conditions: [name: string, reached: () => boolean][] = [];
  readonly #thrownBy = new Map<string, unknown>();
  #simulation: RunningSimulation | null = null;

  constructor(seed: string, drive: Drive, { duration, always, eventually }: BodyOptions = {}) {
    this.seed = seed;
    this.runName = seed;
    this.#drive = drive;
    this.#duration = duration;
    for (const [name, rule] of Object.entries(instantiateRules(always))) this.always(name, rule);
    for (const [name, rule] of Object.entries(instantiateRules(eventually)))
      this.eventually(name, rule);
  }

  /**
   * Adds an invariant that is checked after every event, once all nodes have started. The rule
   * reports a violation by returning false or a message, or by throwing. Call it before {@link run}.
   */
  always(name: string, holds: Rule): void {
    this.rules[name] = this.#wrapRule(name, holds);
  }

  /**
   * Must become true within `liveness` (default 10 s) after the faults have ended. Call it before
   * {@link run}.
   */
  eventually(name: string, holds: Rule): void {
    this.eventualRules[name] = this.#wrapRule(name, holds);
  }

  #wrapRule(name: string, holds: Rule): Rule {
    if (this.hasRun) rejectLate(`the rule "${name}"`);
    if (this.evaluatedRules.has(name))
      throw new NotExercisedError(
        `two rules are named "${name}", so only one would apply. Rename one of them.`,
      );
    checkRule(name, holds);
    this.evaluatedRules.set(name, false);
    let isEvaluated = false;
    return (sim) => {
      if (!isEvaluated) this.evaluatedRules.set(name, (isEvaluated = true));
      try {
        return holds(sim);
      } catch (error) {
        this.#thrownBy.set(name, error);
        return describeRuleError(error);
      }
    };
  }

  /**
   * Adds a condition that must be true at some point in at least one seed, or the test fails as not
   * exercised. If added before {@link run}, it is evaluated after every event, and otherwise
   * immediately.
   */
  sometimes(name: string, condition: (sim: RunningSimulation) => boolean): void {
    checkRule(name, condition);
    const reached = (): boolean => assertSynchronous(name, condition(this));
    if (this.result === null) {
      this.goals.set(name, false);
      this.#conditions.push([name, reached]);
    } else this.goals.set(name, reached());
  }

  at(time: string, ...unused: never[]): FaultPlan {
    if (unused.length > 0)
      throw new TypeError(
        "sim.at() takes only a time, and returns the faults: sim.at('2s').kill('n1', '1s')",
      );
    return this.#plan({ atUs: durationUs(time) });
  }

  /**
   * Schedules faults that start when an event occurs, or a delay `after` it.
   * @example sim.when({ mark: 'leader' }, '5ms').kill('n1', '1s');
   */
  when(trigger: Happening, after = '0s'): FaultPlan {
    return this.#plan({ when: toTrigger(trigger), delayUs: durationUs(after) });
  }

  #plan(start: Moment): FaultPlan {
    return new FaultPlan((action, forTime, mayMiss) => {
      if (this.hasRun) rejectLate(`a ${action.kind} fault`);
      const fault = {
        id: `f${this.faults.length + 1}`,
        start,
        end: forTime === null ? null : { forUs: durationUs(forTime) },
        action,
      };
      this.faults.push(fault);
      if (mayMiss) this.optionalFaults.add(fault);
    });
  }

  /**
   * Returns the running programs of a node or a group: `c` selects c1, c2 and so on. For a service,
   * it returns the process.
   */
  nodes<T extends NodeProgram = NodeProgram>(name: string): T[] {
    if (!this.hasRun)
      throw new Error(
        'sim.nodes(): no node exists before sim.run(). Call it in a rule, or after the run',
      );
    return this.#simulation?.nodes<T>(name) ?? [];
  }

  /** The virtual time since the start in microseconds, unaffected by clock faults. */
  get nowUs(): number {
    return this.#simulation?.nowUs ?? 0;
  }

  /** The running programs by node name, in topology order. */
  get running(): RunningSimulation['running'] {
    return this.#simulation?.running ?? new Map();
  }

  /**
   * Set if the run used an unsupported feature, so that a body that catches the error cannot pass.
   */
  limit: UnsupportedFeatureError | null = null;
  /** The error that the violated rule threw, such as a failed `expect`. */
  thrown: unknown = null;
  /**
   * The first violation that ends the body at {@link run}, or null.
   */
  wrongAnswers: Pick<BrokenRule, 'rule' | 'message'> | null = null;

  /**
   * Runs the simulation. Call it once in the test body.
   * @param time The virtual time until the faults end. Defaults to the test's `duration`, or
   * `'5s'`. With an `adapter`, the suite chooses it.
   * @throws BrokenRule if a rule is violated, a node throws, or the history violates the model.
   */
  async run(time?: string): Promise<SimulatedRun> {
    if (this.hasRun)
      throw new Error('sim.run() was already called: a test body can run the simulation only once');
    this.hasRun = true;
    this.hasOwnDuration = time !== undefined;
    this.durationUs = durationUs(time ?? this.#duration ?? SIMULATION_DEFAULTS.duration);
    if (this.#duration !== undefined && durationUs(this.#duration) !== this.durationUs)
      throw new RangeError(
        `sim.run('${time!}') conflicts with the option duration: '${this.#duration}'. Remove one of them.`,
      );
    const run = await this.#drive(this);
    this.result = run;
    const violation = checkNodes(run).find(({ verdict }) => verdict === 'violated');
    if (violation === undefined && this.wrongAnswers !== null)
      throw new BrokenRule(this.wrongAnswers.rule, this.wrongAnswers.message, run);
    if (violation === undefined) return run;
    this.thrown = this.#thrownBy.get(violation.name) ?? null;
    const cause = this.thrown ?? run.failures[0]?.error;
    throw new BrokenRule(violation.name, violation.sentence, run, cause);
  }

  /**
   * Whether the body has passed the run's history to the checker, with a model or level of its choice.
   * @internal
   */
  get hasCheckedHistory(): boolean {
    return this.result !== null && wasChecked(this.result.history);
  }

  /**
   * Returns the names of the `always` and `eventually` rules.
   * @internal
   */
  listRules(): string[] {
    return Object.keys({ ...this.rules, ...this.eventualRules });
  }

  /**
   * Updates the `sometimes` conditions. It must be called after every event, before the rules are
   * checked.
   */
  look(watch: RunningSimulation): void {
    this.#simulation = watch;
    for (const [name, reached] of this.#conditions)
      if (this.goals.get(name) === false && reached()) this.goals.set(name, true);
  }
}

/** A failed assertion describes the violation. Any other error is a bug in the rule itself. */
function describeRuleError(error: unknown): string {
  const isAssertion = isError(error) && ('actual' in error || 'matcherResult' in error);
  return isAssertion ? error.message : `the rule threw ${String(error)}`;
}
