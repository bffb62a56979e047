import { canonicalJson } from '../../../history/canonical-json.ts';
import { OK, type History } from '../../../history/history.ts';
import { shrink } from '../../explain/shrink.ts';
import type { Specification } from '../../models/specification.ts';
import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import type { ModelProblem } from './sequential-problems.ts';

export interface SequentialCore {
  readonly operations: readonly number[];
  readonly minimal: boolean;
}

/** States that one trial, and all of them together, may visit. */
const TRIAL_STATES = 20_000;
const ALL_STATES = 300_000;
/** Of these an element that no operation of the core speaks of can be taken out, and every order stays one. */
const BY_ELEMENT: readonly string[] = ['queue', 'stack', 'set'];

/**
 * Few operations that no order of the clients' own orders explains, whatever became of the others: each of those may have
 * happened or not. They are looked for among the suspects. Undefined when those are not enough, or the budget ends before.
 */
export function sequentialCore(
  history: History,
  problem: ModelProblem,
  model: string | Specification,
  isSuspect: (operation: number) => boolean,
): SequentialCore | undefined {
  let left = ALL_STATES;
  let undecided = 0;
  const elements =
    typeof model === 'string' && BY_ELEMENT.includes(model)
      ? Array.from(problem.operation, (operation) => elementsOf(history, operation))
      : undefined;
  const fails = (required: ReadonlySet<number>): boolean => {
    const steps = stepsBeside(problem, required, elements);
    const { refuted, states } = refutes(problem, required, steps, Math.min(left, TRIAL_STATES));
    left -= states;
    if (refuted === undefined) undecided += 1;
    return refuted === true;
  };
  const start: number[] = [];
  for (let step = 0; step < problem.steps; step++)
    if (!problem.isOptional(step) && isSuspect(problem.operation[step]!)) start.push(step);
  if (start.length === 0 || !fails(new Set(start))) return undefined;
  undecided = 0;
  const core = shrink(start, fails, () => left > 0);
  return {
    operations: core.map((step) => problem.operation[step]!).sort((a, b) => a - b),
    minimal: undecided === 0 && left > 0,
  };
}

/** The steps of each process that may matter beside those required: who only looks does not, nor who moves other elements. */
function stepsBeside(
  problem: ModelProblem,
  required: ReadonlySet<number>,
  elements: readonly (ReadonlySet<string> | undefined)[] | undefined,
): readonly (readonly number[])[] {
  const named = new Set([...required].flatMap((step) => [...(elements?.[step] ?? [])]));
  const matters = (step: number): boolean => {
    if (required.has(step)) return true;
    if (problem.isPure(step)) return false;
    const own = elements?.[step];
    return own === undefined || [...own].some((element) => named.has(element));
  };
  return Array.from({ length: problem.processes }, (_, p) => {
    const [from, to] = [problem.firstStep[p]!, problem.firstStep[p + 1]!];
    return Array.from({ length: to - from }, (_step, at) => from + at).filter(matters);
  });
}

/** What an operation put in, took out or showed; undefined when nobody knows. */
function elementsOf(history: History, operation: number): ReadonlySet<string> | undefined {
  if (history.columns.status[operation] !== OK) return undefined;
  const { input, output } = history.operation(operation);
  const shown = Array.isArray(output) ? (output as readonly unknown[]) : [output];
  const named = [input, ...shown].filter((one) => one !== undefined && one !== null);
  return new Set(named.map(canonicalJson));
}

/** Whether no order has the required steps in it; undefined when the states do not suffice to tell. */
function refutes(
  problem: ModelProblem,
  required: ReadonlySet<number>,
  steps: readonly (readonly number[])[],
  mostStates: number,
): { readonly refuted: boolean | undefined; readonly states: number } {
  const { processes, objects } = problem;
  const ends = steps.map((own) => own.findLastIndex((step) => required.has(step)) + 1);
  const start = new Int32Array(processes + objects);
  for (let object = 0; object < objects; object++)
    start[processes + object] = problem.initialState(object);
  const open = [start];
  const seen = new Set<string>([start.join()]);
  const visit = (from: Int32Array, process: number, object: number, state: number): void => {
    const next = from.slice();
    next[process]! += 1;
    next[processes + object] = state;
    const name = next.join();
    if (seen.has(name)) return;
    seen.add(name);
    open.push(next);
  };
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    if (ends.every((end, process) => at[process]! >= end))
      return { refuted: false, states: seen.size };
    if (seen.size > mostStates) return { refuted: undefined, states: seen.size };
    for (const [process, own] of steps.entries()) {
      const step = own[at[process]!];
      if (step === undefined) continue;
      const object = problem.objectOf(step);
      const state = at[processes + object]!;
      if (!required.has(step)) visit(at, process, object, state);
      const after = problem.after(state, step);
      if (after !== IMPOSSIBLE) visit(at, process, object, after);
    }
  }
  return { refuted: true, states: seen.size };
}
