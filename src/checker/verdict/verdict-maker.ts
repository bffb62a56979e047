import { NEVER } from '../../history/history.ts';
import type { History } from '../../history/history.ts';
import { factText } from './fact.ts';
import type { RegisterColumns } from '../linearizability/compile/compile-registers.ts';
import type { ObjectTask } from '../linearizability/compile/search-tasks.ts';
import { isNamed } from '../explain/core-anomaly.ts';
import { explainViolation } from '../explain/explain-violation.ts';
import type { Settled } from '../explain/explain-violation.ts';
import { possibleCounts } from '../explain/possible-counts.ts';
import type { Possible } from '../explain/possible-counts.ts';
import { minimalCore, READABLE } from '../explain/minimal-core.ts';
import { plainPair } from '../explain/plain-pair.ts';
import type { Core } from '../explain/minimal-core.ts';
import { foundStates, type FoundStates } from '../explain/found-states.ts';
import type { Model } from '../models/model.ts';
import { Specification } from '../models/specification.ts';
import { DEFAULT_BUDGET } from '../linearizability/search/budget.ts';
import type { Budget } from '../linearizability/search/budget.ts';
import type { PortfolioResult } from '../linearizability/search/portfolio.ts';
import type { SearchTask } from '../linearizability/search/search-task.ts';
import type { Inconclusive, Verdict } from './verdict.ts';
import type { ZoneResult, ZoneViolation } from '../linearizability/zones/zone-check.ts';

/** Functions that a core does without if it can: it is the acquires that name a broken lock. */
const LESS_TELLING: readonly string[] = ['release', 'unlock'];

/** A counter with so few operations is explained by those that matter. */
const FEW_CHANGES = 40;

/** Collects what the procedures found about each object and words the verdict. */
export class VerdictMaker {
  readonly #history: History;
  readonly #model: Model;
  /** The data type, by whose name its words are chosen; a specification of somebody's own has words of its own. */
  readonly #kind: string | Specification;
  readonly #budget: Budget;
  #zoneObjects = 0;
  #repeated = 0;
  #cas = 0;
  #work = 0;
  readonly #reasons = new Set<string>();
  readonly #searches = new Map<string, number>();
  #inconclusive: Inconclusive | undefined;
  #counts: Possible | undefined;
  readonly #orders: (readonly number[])[] = [];

  constructor(history: History, model: Model, budget: Budget) {
    this.#history = history;
    this.#model = model;
    this.#kind = model instanceof Specification ? model : model.name;
    this.#budget = budget;
  }

  /** The zone check has judged every register that is not in `zones.unjudged`. */
  zonesJudged(registers: RegisterColumns, zones: ZoneResult): void {
    const used = new Uint8Array(registers.objects);
    for (let i = 0; i < registers.object.length; i++) used[registers.object[i]!] = 1;
    for (let object = 0; object < used.length; object++) {
      if (used[object] === 0) continue;
      const reason = zones.unjudged.get(object);
      if (reason === undefined) this.#zoneObjects++;
      else if (reason === 'cas') this.#cas++;
      else this.#repeated++;
    }
  }

  /** One object was judged by a procedure of its own. */
  judgedBy(procedure: string): void {
    this.#searches.set(procedure, (this.#searches.get(procedure) ?? 0) + 1);
  }

  /** A faster procedure did not apply to one object. */
  fallsBack(because: string): void {
    this.#reasons.add(because);
  }

  searched(object: ObjectTask, result: PortfolioResult): void {
    this.#work += result.work;
    this.judgedBy(`${result.by} search`);
    if (result.outcome === 'linearizable' && result.order !== undefined)
      this.ordered(result.order.map((i) => object.task.op[i]!));
    if (result.outcome !== 'exhausted' || this.#inconclusive !== undefined) return;
    this.#inconclusive = {
      object: object.name,
      provenOperations: result.provenReturns,
      operations: object.task.op.length,
      resource: result.resource,
      spent: result.work,
      open: result.open,
      crashed: result.crashed,
      configurations: result.configurations,
      advice: adviceFor(this.#budget, result.open, result.crashed),
    };
  }

  /** An order of one object's operations that explains every answer. */
  ordered(order: readonly number[]): void {
    this.#orders.push(order);
  }

  /** The core is among these operations of one object. */
  violatedAmong(object: ObjectTask, candidates: readonly number[]): Verdict {
    const { complete } = object.task;
    const failed = candidates.reduce((a, b) => (complete[b]! > complete[a]! ? b : a));
    return this.violated(object, failed, candidates);
  }

  /** A few operations of one object that are violated by themselves. */
  violatedFor(object: ObjectTask): Verdict {
    const { complete } = object.task;
    const known = [...complete.keys()].filter((i) => complete[i] !== NEVER);
    const failed = known.reduce((a, b) => (complete[b]! > complete[a]! ? b : a));
    return this.violated(object, failed, known);
  }

  /** These operations of one object cannot all have happened, whatever the others did. */
  violatedBy(object: ObjectTask, operations: readonly number[], minimal: boolean): Verdict {
    return this.#told(object, coreOf(operations, minimal), undefined);
  }

  violated(
    object: ObjectTask,
    failed: number,
    candidates?: readonly number[],
    zone?: ZoneViolation,
  ): Verdict {
    const count = this.#count(object.task, failed);
    if (count !== undefined) return this.#told(object, count, undefined);
    const { f, functions } = this.#history.columns;
    const isLessTelling = (i: number): boolean =>
      typeof this.#kind === 'string' && LESS_TELLING.includes(functions[f[object.task.op[i]!]!]!);
    const core = minimalCore(object.task, failed, candidates, isLessTelling);
    if (typeof this.#kind === 'string') return this.#told(object, core, zone);
    const found = foundStates(object.task, failed);
    const isShort = core.minimal && core.operations.length <= READABLE;
    const told = found === undefined || isShort ? core : lastAlone(object.task, failed);
    return this.#toldBy(object, told, zone, found);
  }

  /**
   * A count is wrong because of all changes before it. In a long history none of them is told, only what they leave: the
   * read alone is the core, whatever had begun by its end being taken as recorded.
   */
  #count(task: SearchTask, failed: number): Core | undefined {
    if (this.#kind !== 'counter' || task.op.length <= FEW_CHANGES) return undefined;
    this.#counts = possibleCounts(task, failed);
    if (this.#counts === undefined) return undefined;
    return lastAlone(task, failed);
  }

  /** Of a counter: what the read that no order explains could have been told. */
  #possible({ task }: ObjectTask, core: Core): Possible | undefined {
    if (this.#kind !== 'counter') return undefined;
    const last = core.operations.reduce((a, b) => (task.complete[b]! > task.complete[a]! ? b : a));
    this.#counts ??= possibleCounts(task, last);
    return this.#counts;
  }

  /** Where the core has no name, or more operations than it needs, two that show the plain fact are looked for. */
  #told(object: ObjectTask, core: Core, zone: ZoneViolation | undefined): Verdict {
    const told = this.#toldBy(object, core, zone);
    if (core.minimal && (core.operations.length < 2 || isNamed(told.anomaly!))) return told;
    const { op } = object.task;
    const { key } = this.#history.columns;
    const ofObject = [...key.keys()].filter((index) => key[index] === key[op[0]!]);
    const pair = plainPair(this.#history, ofObject, told.core, this.#model.name);
    const plain = pair?.map((index) => op.indexOf(index)) ?? [-1];
    return plain.includes(-1) ? told : this.#toldBy(object, coreOf(plain, true), zone);
  }

  #toldBy(
    object: ObjectTask,
    core: Core,
    zone: ZoneViolation | undefined,
    found?: FoundStates,
  ): Verdict {
    this.#work += core.work;
    const indices = core.operations.map((i) => object.task.op[i]!);
    const explanation = explainViolation(
      this.#history,
      indices,
      this.#kind,
      core.minimal,
      settledOf(object, core),
      this.#possible(object, core),
      found,
    );
    return {
      ...this.#common(),
      verdict: 'violated',
      core: indices,
      coreIsMinimal: core.minimal,
      context: explanation.context,
      object: object.name,
      anomaly: explanation.anomaly,
      reasons: explanation.reasons,
      explanation: explanation.text,
      summary: factText(explanation.anomaly),
      certificate: {
        kind: 'core',
        core: indices,
        anyStart: core.anyStart,
        settledBefore: core.settledBefore,
      },
      inconclusive: undefined,
      zone,
    };
  }

  finish(): Verdict {
    const unknown = this.#inconclusive;
    const { length } = this.#history;
    const summary =
      unknown === undefined
        ? `Linearizable: ${length} operations can be put in one order that explains every answer.`
        : `Not decided: ${unknown.provenOperations} of ${unknown.operations} operations` +
          `${unknown.object === undefined ? '' : ` on ${unknown.object}`} were proven to linearize, then ` +
          `${unknown.configurations} possibilities were open at once (${unknown.open} operations open, ` +
          `${unknown.crashed} without answer before them) and the budget of ${unknown.resource} was spent.`;
    return {
      ...this.#common(),
      verdict: unknown === undefined ? 'holds' : 'inconclusive',
      core: [],
      coreIsMinimal: true,
      context: [],
      object: unknown?.object,
      explanation: unknown === undefined ? `  ${summary}` : `  ${summary}\n  ${unknown.advice}`,
      summary,
      certificate:
        unknown === undefined && this.#orders.length > 0
          ? { kind: 'order', orders: this.#orders }
          : undefined,
      inconclusive: unknown,
      zone: undefined,
    };
  }

  #common(): Pick<Verdict, 'consistency' | 'model' | 'procedure' | 'operations' | 'work'> {
    return {
      consistency: 'linearizable',
      model: this.#model.name,
      procedure: this.#procedure(),
      operations: this.#history.length,
      work: this.#work,
    };
  }

  #procedure(): string {
    const parts: string[] = [];
    if (this.#zoneObjects > 0)
      parts.push(
        `zones (linear time; every written value is different) for ${objects(this.#zoneObjects)}`,
      );
    const why: string[] = [];
    if (this.#cas > 0) why.push(`${objects(this.#cas)} compared and set`);
    if (this.#repeated > 0)
      why.push(`values were written more than once to ${objects(this.#repeated)}`);
    why.push(...this.#reasons);
    const because = why.length > 0 ? ` (because ${why.join(', ')})` : '';
    for (const [name, count] of this.#searches)
      parts.push(`${name} for ${objects(count)}${because}`);
    return parts.join('; ');
  }
}

/** One operation that is impossible, whatever had begun by its end being taken as recorded. */
function lastAlone(task: SearchTask, failed: number): Core {
  return {
    operations: [failed],
    minimal: true,
    anyStart: false,
    settledBefore: task.complete[failed]!,
    states: [],
    work: 0,
  };
}

/** Operations that cannot all have happened, whatever the others did. */
function coreOf(operations: readonly number[], minimal: boolean): Core {
  return {
    operations: [...operations].sort((a, b) => a - b),
    minimal,
    anyStart: false,
    settledBefore: undefined,
    states: [],
    work: 0,
  };
}

/** What was taken as recorded before a core behind a cut. */
function settledOf({ task }: ObjectTask, core: Core): Settled | undefined {
  const before = core.settledBefore;
  if (before === undefined) return undefined;
  return {
    operations: task.invoke.reduce(
      (count, at, i) => (at < before && !core.operations.includes(i) ? count + 1 : count),
      0,
    ),
    states: core.states.map((state) => task.machine.stateValue?.(state)),
  };
}

function objects(count: number): string {
  return count === 1 ? '1 object' : `${count} objects`;
}

/** How much more to try next: what needs more than this seldom ends at all. */
const NEXT_BUDGET = 5;
const MEBIBYTE = 1_048_576;

/** The option raises both limits, whichever was reached. */
function adviceFor({ configurations }: Budget, open: number, crashed: number): string {
  const next = NEXT_BUDGET * configurations;
  const more = `--budget ${next}`;
  const share = Math.max(1, next / DEFAULT_BUDGET.configurations);
  const megabytes = Math.round((share * DEFAULT_BUDGET.bytes) / MEBIBYTE);
  const others: string[] = [];
  if (crashed > 4) others.push(`fewer operations without answer (now ${crashed})`);
  if (open > 8) others.push(`fewer clients at once (now ${open} operations open)`);
  others.push('different values for every write, or more keys');
  return (
    `Try ${more} (in the library: budget.configurations and budget.bytes); it may take ${megabytes} MB. ` +
    `What helps more: ${others.join(', ')}.`
  );
}
