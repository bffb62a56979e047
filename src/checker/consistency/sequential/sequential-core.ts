import { canonicalJson, OK, type History } from '../../../history/index.ts';
import { addToGroup } from '../../../util/index.ts';
import { shrink } from '../../explain/shrink.ts';
import type { Specification } from '../../models/specification.ts';
import { IMPOSSIBLE } from '../../linearizability/search/machine.ts';
import { precedes } from '../program-order.ts';
import type { SequentialProblem } from './specification-search.ts';

export interface SequentialCore {
  readonly operations: readonly number[];
  readonly minimal: boolean;
}

/**
 * The maximum number of states that one trial may visit. `ALL_STATES` limits all trials together.
 */
const TRIAL_STATES = 20_000;
const ALL_STATES = 300_000;
/**
 * Data types whose elements are independent: removing all operations on one element keeps a valid
 * order valid.
 */
const BY_ELEMENT: readonly string[] = ['queue', 'stack', 'set'];

/**
 * Shrinks the suspects to a few operations that have no sequential order, whether or not the other
 * operations took effect. Returns undefined if the suspects show no violation within the budget.
 */
export function findSequentialCore(
  history: History,
  problem: SequentialProblem,
  model: string | Specification,
  isSuspect: (operation: number) => boolean,
): SequentialCore | undefined {
  let left = ALL_STATES;
  let undecided = 0;
  const elements =
    typeof model === 'string' && BY_ELEMENT.includes(model)
      ? Array.from(problem.operation, (operation) => listElements(history, operation))
      : undefined;
  const fails = (required: ReadonlySet<number>): boolean => {
    const steps = listRelevantSteps(problem, required, elements);
    const { refuted, states } = refutes(problem, required, steps, Math.min(left, TRIAL_STATES));
    left -= states;
    if (refuted === undefined) undecided += 1;
    return refuted === true;
  };
  const start: number[] = [];
  for (let step = 0; step < problem.steps; step++)
    if (problem.optional[step] === 0 && isSuspect(problem.operation[step]!)) start.push(step);
  if (start.length === 0 || !fails(new Set(start))) return undefined;
  undecided = 0;
  const core = shrink(start, fails, () => left > 0);
  return {
    operations: core.map((step) => problem.operation[step]!).sort((a, b) => a - b),
    minimal: undecided === 0 && left > 0,
  };
}

/**
 * Lists, for each chain, the required steps and the optional ones that can affect them. Reads and
 * updates of unrelated elements cannot.
 */
function listRelevantSteps(
  problem: SequentialProblem,
  required: ReadonlySet<number>,
  elements: readonly (ReadonlySet<string> | undefined)[] | undefined,
): readonly (readonly number[])[] {
  const named = new Set([...required].flatMap((step) => [...(elements?.[step] ?? [])]));
  const matters = (step: number): boolean => {
    if (required.has(step)) return true;
    if (problem.isPure(step)) return false;
    const ofProcess = elements?.[step];
    return ofProcess === undefined || [...ofProcess].some((element) => named.has(element));
  };
  const chains = new Map<number, number[]>();
  for (let step = 0; step < problem.steps; step += 1)
    if (matters(step)) addToGroup(chains, problem.chain[step]!, step);
  return [...chains.values()];
}

/**
 * Returns the elements that an operation added, removed or returned. Returns undefined if it did
 * not succeed.
 */
function listElements(history: History, operation: number): ReadonlySet<string> | undefined {
  if (history.columns.status[operation] !== OK) return undefined;
  const { input, output } = history.operation(operation);
  const shown = Array.isArray(output) ? (output as readonly unknown[]) : [output];
  const named = [input, ...shown].filter((one) => one !== undefined && one !== null);
  return new Set(named.map(canonicalJson));
}

/**
 * Decides whether no valid order contains all required steps. `refuted` is undefined if the search
 * exceeds `maxStates`.
 */
function refutes(
  problem: SequentialProblem,
  required: ReadonlySet<number>,
  steps: readonly (readonly number[])[],
  maxStates: number,
): { readonly refuted: boolean | undefined; readonly states: number } {
  const { objects, optional } = problem;
  /** For each process, the chains whose steps can precede others. */
  const blockers = new Map<number, number[]>();
  for (const [chain, [first]] of steps.entries())
    if (optional[first!] === 0) addToGroup(blockers, problem.process[first!]!, chain);
  const chains = steps.length;
  const ends = steps.map((ofChain) => ofChain.findLastIndex((step) => required.has(step)) + 1);
  const start = new Int32Array(chains + objects);
  for (let object = 0; object < objects; object++)
    start[chains + object] = problem.initialState(object);
  const open = [start];
  const seen = new Set<string>([start.join()]);
  const visit = (from: Int32Array, chain: number, object: number, state: number): void => {
    const next = from.slice();
    next[chain]! += 1;
    next[chains + object] = state;
    const name = next.join();
    if (seen.has(name)) return;
    seen.add(name);
    open.push(next);
  };
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    if (ends.every((end, chain) => at[chain]! >= end)) return { refuted: false, states: seen.size };
    if (seen.size > maxStates) return { refuted: undefined, states: seen.size };
    for (const [chain, ofChain] of steps.entries()) {
      const step = ofChain[at[chain]!];
      if (step === undefined) continue;
      const isAhead = (other: number): boolean =>
        precedes(problem, steps[other]![at[other]!] ?? step, step);
      if (blockers.get(problem.process[step]!)?.some(isAhead) === true) continue;
      const object = problem.objectOf(step);
      const state = at[chains + object]!;
      if (!required.has(step) && optional[step] === 0) visit(at, chain, object, state);
      const after = problem.after(state, step);
      if (after !== IMPOSSIBLE) visit(at, chain, object, after);
    }
  }
  return { refuted: true, states: seen.size };
}
