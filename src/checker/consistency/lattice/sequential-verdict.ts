import type { History } from '../../../history/index.ts';
import { because, fact } from '../../verdict/fact.ts';
import { checkModel } from '../../check-model.ts';
import type { ObjectTask } from '../../linearizability/compile/search-tasks.ts';
import type { Model } from '../../models/model.ts';
import { Specification } from '../../models/specification.ts';
import {
  checkSequentialObjects,
  type SequentialBudget,
} from '../sequential/sequential-consistency.ts';
import { findSequentialCore, type SequentialCore } from '../sequential/sequential-core.ts';
import type { SequentialOutcome } from '../sequential/sequential-outcome.ts';
import { createModelProblem } from '../sequential/sequential-problems.ts';
import { explainSequential } from './explain-sequential.ts';
import { listKeyGroups, shareBudget } from './key-groups.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { createNoOrderAnomaly, type VerdictFactory } from './verdict-factory.ts';

const MAX_CONFIGURATIONS = 100_000;
const CONFIGURATIONS_PER_STATE = 20;
/** Most searches end within this many states. */
const QUICK_SEARCH_STATES = 5_000;

export interface SequentialInput {
  readonly history: History;
  readonly model: Model;
  readonly tasks: readonly ObjectTask[];
  readonly budget: SequentialBudget;
  readonly factory: VerdictFactory;
  /** A cheap method for this data type, which is tried before any long search. */
  readonly findViolation?: () => ModelVerdict | undefined;
  /** Another method, which is tried if the search gives up. */
  readonly searchOtherwise?: () => ModelVerdict | undefined;
}

/**
 * Checks sequential consistency for any data type. The search over interleavings is exponential, so
 * it first tries the counterexample to linearizability, which often violates this level too.
 */
export function checkSequential(input: SequentialInput): ModelVerdict {
  const { history, model, tasks, budget, factory } = input;
  const kind = model instanceof Specification ? model : model.name;
  const configurations = Math.min(
    MAX_CONFIGURATIONS,
    CONFIGURATIONS_PER_STATE * budget.searchStates,
  );
  const strict = checkModel(history, { model, budget: { configurations } });
  const problem = createModelProblem(history, tasks);
  const suspects = new Set([...strict.core, ...strict.context]);
  const violated = (procedure: string, found: SequentialCore): ModelVerdict => {
    const { anomaly, reasons, context } = explainSequential(history, found, kind);
    const operations = [...found.operations, ...context].sort((a, b) => a - b);
    const shown = { ...found, operations };
    return {
      ...factory.violated('sequential', procedure, shown, anomaly, reasons),
      core: found.operations,
    };
  };
  const few = findSequentialCore(history, problem, kind, (operation) => suspects.has(operation));
  if (few !== undefined) return violated('search over the counterexample to linearizability', few);
  const search = (objects: readonly ObjectTask[], searchStates: number): SequentialOutcome =>
    checkSequentialObjects(history, objects, { ...budget, searchStates });
  let searched = tasks;
  let outcome = search(tasks, Math.min(budget.searchStates, QUICK_SEARCH_STATES));
  if (outcome.verdict === 'inconclusive') {
    const found = input.findViolation?.();
    if (found !== undefined) return found;
    const part = findViolatedObjects(tasks, budget.searchStates, search);
    if (part !== undefined) {
      searched = part;
      outcome = {
        verdict: 'violated',
        procedure: 'a search over some keys alone',
        proof: undefined,
      };
    } else if (budget.searchStates > QUICK_SEARCH_STATES)
      outcome = search(tasks, budget.searchStates);
  }
  switch (outcome.verdict) {
    case 'holds':
      return factory.holds('sequential', outcome.procedure, outcome.order);
    case 'inconclusive':
      return (
        input.searchOtherwise?.() ??
        factory.inconclusive('sequential', outcome.procedure, outcome.reason)
      );
    case 'violated': {
      const core = findSequentialCore(
        history,
        createModelProblem(history, searched),
        kind,
        () => true,
      );
      if (core !== undefined) return violated(outcome.procedure, core);
      const operations =
        searched === tasks ? [] : searched.flatMap(({ op }) => [...op]).sort((a, b) => a - b);
      return factory.violated(
        'sequential',
        outcome.procedure,
        { operations, minimal: false },
        createNoOrderAnomaly(
          searched === tasks
            ? fact`all ${history.length} operations explains every result`
            : fact`these ${operations.length} operations explains all their results`,
        ),
        [
          because(
            'all tried',
            fact`Every order that respects each client's program order was tried, merging equal states.`,
          ),
        ],
      );
    }
  }
}

/** Returns a few objects whose operations alone have no sequential order. */
function findViolatedObjects(
  tasks: readonly ObjectTask[],
  searchStates: number,
  search: (objects: readonly ObjectTask[], searchStates: number) => SequentialOutcome,
): readonly ObjectTask[] | undefined {
  const groups = listKeyGroups(tasks.map(({ op }) => op.length));
  for (const group of groups) {
    const objects = Array.from(group, (object) => tasks[object]!);
    if (search(objects, shareBudget(searchStates, groups.length)).verdict === 'violated')
      return objects;
  }
  return undefined;
}
