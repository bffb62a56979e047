import { checkKeys } from '../util/check-keys.ts';
import { judgeNodes } from '../scenario/checks/judged.ts';
import { programsNamed } from '../scenario/compile/node-source.ts';
import { rulesOfRun } from '../scenario/spec/own-simulation.ts';
import type { Rule, Rules, RunningSimulation } from '../scenario/spec/rules.ts';
import { SIMULATION_DEFAULTS } from '../scenario/spec/program-spec.ts';
import type { SimulatedRun } from '../scenario/run/simulate.ts';
import { parseDurationUs, SIGNED_DURATION_PATTERN } from '../scenario/spec/units.ts';
import type { UnsupportedFeatureError } from '../scenario/run/unsupported-feature-error.ts';
import type { NodeProgram } from '../sim/engine/env.ts';
import type { Fault, FaultAction, Moment, Trigger } from '../sim/faults/fault.ts';

/** The event that `sim.when()` waits for. `nth` selects an occurrence, and defaults to 1. */
export type Happening =
  | {
      /** As in `env.mark('leader', { term: 3 })`. */
      readonly mark: string;
      readonly node?: string;
      readonly where?: Readonly<Record<string, unknown>>;
      readonly nth?: number;
    }
  | {
      /** A message's type. */
      readonly message: string;
      readonly from?: string;
      readonly to?: string;
      readonly on?: 'sent' | 'delivered';
      readonly nth?: number;
    }
  | {
      /** Of services: `POST /seats/*`, `SET lock *`; `*` stands for anything. */
      readonly request: string;
      readonly from?: string;
      readonly to?: string;
      /** Default: `delivered`. `answered`: its answer is sent. */
      readonly on?: 'sent' | 'delivered' | 'answered';
      readonly nth?: number;
    }
  | {
      /** What a client records that it asks: `record('add', ...)`. */
      readonly operation: string;
      readonly on?: 'invoked' | 'completed';
      readonly nth?: number;
    };

/** A rule that a run broke: an `always`, or an exception that left a node. */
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

/** Schedules faults that start at the same moment. Write durations with a unit, such as `'15s'`. */
export class FaultPlan {
  readonly #add: (action: FaultAction, forTime: string | null) => void;

  constructor(add: (action: FaultAction, forTime: string | null) => void) {
    this.#add = add;
  }

  pause(node: string, forTime: string): void {
    this.#add({ kind: 'pause', target: named(node) }, forTime);
  }

  /** The process dies and starts again when the time is over; what it had not synced is kept by the page cache. */
  kill(node: string, forTime: string): void {
    this.#add({ kind: 'kill', target: named(node) }, forTime);
  }

  /** A planned stop: `onStop` of the node may put things in order; it starts again when the time is over. */
  stop(node: string, forTime: string): void {
    this.#add({ kind: 'stop', target: named(node) }, forTime);
  }

  /** As {@link kill}, and what was not synced is gone. */
  powerLoss(node: string, forTime: string): void {
    this.#add({ kind: 'power-loss', target: named(node) }, forTime);
  }

  /** Nobody hears the node, and it hears nobody. */
  isolate(node: string, forTime: string): void {
    this.#add({ kind: 'isolate', target: named(node) }, forTime);
  }

  partition(groups: readonly (readonly string[])[], forTime: string): void {
    this.#add({ kind: 'partition', groups }, forTime);
  }

  /** The wall clock of the node jumps; nothing puts it back. */
  clockStep(node: string, by: string): void {
    this.#add({ kind: 'clock-step', target: named(node), byUs: durationUs(by) }, null);
  }

  clockDrift(node: string, ppm: number, forTime: string): void {
    this.#add({ kind: 'clock-drift', target: named(node), ppm }, forTime);
  }
}

function named(node: string): { readonly kind: 'nodes'; readonly names: readonly string[] } {
  return { kind: 'nodes', names: [node] };
}

/** The further keys of each kind of happening, and the values of its `on`. */
const HAPPENINGS: Readonly<Record<string, { readonly keys: string[]; readonly on: string[] }>> = {
  mark: { keys: ['node', 'where'], on: [] },
  operation: { keys: ['on'], on: ['invoked', 'completed'] },
  request: { keys: ['from', 'to', 'on'], on: ['sent', 'delivered', 'answered'] },
  message: { keys: ['from', 'to', 'on'], on: ['sent', 'delivered'] },
};

function checkHappening(happening: Happening): void {
  const kinds = Object.keys(HAPPENINGS);
  const kind = kinds.find((key) => key in happening);
  if (kind === undefined)
    throw new TypeError(`sim.when(): expected one of the keys ${kinds.join(', ')}`);
  const { keys, on } = HAPPENINGS[kind]!;
  checkKeys(
    'sim.when()',
    happening,
    Object.fromEntries([kind, 'nth', ...keys].map((key) => [key, true])),
  );
  const given = (happening as { readonly on?: string }).on;
  if (given !== undefined && !on.includes(given))
    throw new TypeError(
      `sim.when(): on: expected one of ${on.join(', ')}, got ${JSON.stringify(given)}`,
    );
}

function triggerOf(happening: Happening): Trigger {
  checkHappening(happening);
  const { nth = 1 } = happening;
  if ('mark' in happening) {
    const { mark, node = null, where = {} } = happening;
    return { kind: 'mark', mark, node, where, nth };
  }
  if ('operation' in happening) {
    const edge = happening.on === 'completed' ? 'complete' : 'invoke';
    return { kind: 'operation', id: happening.operation, edge, nth };
  }
  if ('request' in happening) {
    const { request, from = null, to = null, on = 'delivered' } = happening;
    return { kind: 'request', request, from, to, on, nth };
  }
  const { message, from = null, to = null, on = 'delivered' } = happening;
  return { kind: 'message', type: message, from, to, on, nth };
}

function durationUs(text: string): number {
  if (!SIGNED_DURATION_PATTERN.test(text))
    throw new RangeError(`"${text}": expected a duration with its unit, such as 150ms or 2s`);
  return parseDurationUs(text);
}

/** Runs a world whose rules and faults are known, and returns what {@link SimWorld.run} does. */
export type Drive = (world: SimWorld) => Promise<SimulatedRun>;

/** The options of a test that its world needs. */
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
  readonly seed: string;
  /** What the run came to; null before {@link run}. */
  result: SimulatedRun | null = null;
  /** Names of `sometimes` goals, and whether this seed reached them. */
  readonly goals = new Map<string, boolean>();
  /** Virtual time that was asked of {@link run}. */
  durationUs = 0;
  /** The body has come to {@link run}. */
  hasRun = false;
  /** The faults that the body plans; those drawn from the seed come beside them. */
  readonly faults: Fault[] = [];
  readonly rules: Record<string, Rule> = {};
  /** @internal */
  readonly eventualRules: Record<string, Rule> = {};
  readonly #duration: string | undefined;
  readonly #drive: Drive;
  readonly #watched: [name: string, reached: () => boolean][] = [];
  readonly #thrownBy = new Map<string, unknown>();
  #watch: RunningSimulation | null = null;

  constructor(seed: string, drive: Drive, { duration, always, eventually }: BodyOptions = {}) {
    this.seed = seed;
    this.#drive = drive;
    this.#duration = duration;
    for (const [name, rule] of Object.entries(rulesOfRun(always))) this.always(name, rule);
    for (const [name, rule] of Object.entries(rulesOfRun(eventually))) this.eventually(name, rule);
  }

  /** Must hold after every event, from when all nodes have started; return false, or a sentence that says what is wrong. */
  always(name: string, holds: Rule): void {
    this.rules[name] = this.#catchErrors(name, holds);
  }

  /** Must become true within `liveness` (default 10 s) after the faults have ended. Call it before {@link run}. */
  eventually(name: string, holds: Rule): void {
    if (this.hasRun) throw new Error(`sim.eventually('${name}') must be called before sim.run()`);
    this.eventualRules[name] = this.#catchErrors(name, holds);
  }

  #catchErrors(name: string, holds: Rule): Rule {
    return (sim) => {
      try {
        return holds(sim);
      } catch (error) {
        this.#thrownBy.set(name, error);
        return thrownText(error);
      }
    };
  }

  /**
   * Must be so at some time, in some seed; else the test proves nothing and says so. Before {@link run} it is asked after
   * every event, afterwards at once.
   */
  sometimes(name: string, reached: () => boolean): void {
    if (this.result === null) {
      this.goals.set(name, false);
      this.#watched.push([name, reached]);
    } else this.goals.set(name, reached());
  }

  at(time: string): FaultPlan {
    return this.#plan({ atUs: durationUs(time) });
  }

  /** Faults that begin when something happens, or `after` it: `sim.when({ mark: 'leader' }, '5ms').kill('n1', '1s')`. */
  when(happening: Happening, after = '0s'): FaultPlan {
    return this.#plan({ when: triggerOf(happening), delayUs: durationUs(after) });
  }

  #plan(start: Moment): FaultPlan {
    return new FaultPlan((action, forTime) => {
      this.faults.push({
        id: `f${this.faults.length + 1}`,
        start,
        end: forTime === null ? null : { forUs: durationUs(forTime) },
        action,
      });
    });
  }

  /** The running programs of this name, or of this name and a number: `c` means c1, c2, ... Of a service it is its process. */
  nodes<T extends NodeProgram = NodeProgram>(name: string): T[] {
    return programsNamed<T>(this.running, name);
  }

  /** Virtual time in µs since the start, whatever the nodes' clocks say. */
  get nowUs(): number {
    return this.#watch?.nowUs ?? 0;
  }

  /** The running programs by name, in the order of the nodes. */
  get running(): RunningSimulation['running'] {
    return this.#watch?.running ?? new Map();
  }

  /** Set if the run used an unsupported feature, so that a body that catches the error cannot pass. */
  limit: UnsupportedFeatureError | null = null;
  /** The body has read the run's history, so it checks the recorded operations itself. */
  hasReadHistory = false;
  /** The error that the violated rule threw, such as a failed `expect`. */
  thrown: unknown = null;
  /** What the model says is wrong with the answers of the run; null: nothing, or there is no model. */
  wrongAnswers: Pick<BrokenRule, 'rule' | 'message'> | null = null;

  /**
   * Runs the simulation, once for each seed.
   * @param time The virtual time until the faults end. Default: the test's `duration`, or `'5s'`.
   * @throws BrokenRule for an `always` that was false, an exception that left a node, and answers that the model does not allow.
   */
  async run(time: string = this.#duration ?? SIMULATION_DEFAULTS.duration): Promise<SimulatedRun> {
    if (this.hasRun)
      throw new Error('sim.run() was already called: a test body can run the simulation only once');
    this.hasRun = true;
    this.durationUs = durationUs(time);
    if (this.#duration !== undefined && durationUs(this.#duration) !== this.durationUs)
      throw new RangeError(
        `sim.run('${time}') conflicts with the option duration: '${this.#duration}'. Remove one of them.`,
      );
    const run = this.#watchHistory(await this.#drive(this));
    this.result = run;
    const wrong = judgeNodes(run).find(({ verdict }) => verdict === 'violated');
    if (wrong === undefined && this.wrongAnswers !== null)
      throw new BrokenRule(this.wrongAnswers.rule, this.wrongAnswers.message, run);
    if (wrong === undefined) return run;
    this.thrown = this.#thrownBy.get(wrong.name) ?? null;
    const cause = this.thrown ?? run.failures[0]?.error;
    throw new BrokenRule(wrong.name, wrong.sentence, run, cause);
  }

  #watchHistory(run: SimulatedRun): SimulatedRun {
    const get = (): SimulatedRun['history'] => {
      this.hasReadHistory = true;
      return run.history;
    };
    return Object.defineProperty({ ...run }, 'history', { get, enumerable: true });
  }

  /**
   * Returns the names of the `always` and `eventually` rules.
   * @internal
   */
  listRules(): string[] {
    return Object.keys({ ...this.rules, ...this.eventualRules });
  }

  /** To be called after every event, before the rules are asked. */
  look(watch: RunningSimulation): void {
    this.#watch = watch;
    for (const [name, reached] of this.#watched)
      if (this.goals.get(name) === false && reached()) this.goals.set(name, true);
  }
}

/** An assertion says what is wrong; any other error is the rule's own. */
function thrownText(error: unknown): string {
  const isAssertion = error instanceof Error && ('actual' in error || 'matcherResult' in error);
  return isAssertion ? error.message : `the rule threw ${String(error)}`;
}
