// Overview: Checks linearizability one object at a time, which is sound because linearizability is
// local (Herlihy and Wing 1990). Registers with distinct values use the linear-time check in
// zones/, and collections and counters use the specialized algorithms in monitors/. Everything else
// falls back to the search in search/ (Wing and Gong, Lowe). stream/ runs the same search while a
// history is being recorded.

import type { History } from '../../history/history.ts';
import type { CheckOptions } from '../check-options.ts';
import { compileRegisters } from './compile/compile-registers.ts';
import { refuseUnknownFunctions } from './compile/complain.ts';
import { modelTasks, registerTasks } from './compile/search-tasks.ts';
import type { ObjectTask } from './compile/search-tasks.ts';
import type { Model } from '../models/model.ts';
import { counter, queue, stack } from '../models/containers.ts';
import { lock, mutex } from '../models/locks.ts';
import { prepareModel } from '../models/prepare-model.ts';
import { isRegisterModel } from '../models/register.ts';
import { containerMonitor } from './monitors/container-monitor.ts';
import type { Discipline } from './monitors/container-monitor.ts';
import { counterMonitor } from './monitors/counter-monitor.ts';
import { outOfTurn } from './monitors/queue-monitor.ts';
import { outOfNest } from './monitors/nesting.ts';
import { shownOrder } from './monitors/shown-order.ts';
import { subTask } from './search/search-task.ts';
import { DEFAULT_BUDGET } from './search/budget.ts';
import type { Budget } from './search/budget.ts';
import { portfolioSearch } from './search/portfolio.ts';
import { findUntested } from '../verdict/untested.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { VerdictMaker } from '../verdict/verdict-maker.ts';
import { frontierSearch } from './search/frontier-search.ts';
import { zoneCheck } from './zones/zone-check.ts';
import { zoneTask } from './zones/zone-task.ts';
import { zoneOrder } from './zones/zone-order.ts';

/**
 * The budget for finding the earliest failure among the operations on the two conflicting values.
 * If it runs out, the operations at the zone boundaries are reported instead.
 */
const FIRST_FAILURE_BUDGET: Budget = { configurations: 200_000, bytes: 64 * 1024 * 1024 };

/** Checks each object with the cheapest exact algorithm that applies, and combines the results. */
export function checkLinearizable(recorded: History, asked: Model, options: CheckOptions): Verdict {
  const { history, model, searched } = prepareModel(recorded, asked);
  const verdict = judged(history, searched, options);
  if (verdict.verdict === 'holds') return { ...verdict, ...findUntested(history, model) };
  if (asked !== mutex || verdict.verdict !== 'violated' || verdict.core.length <= 2) return verdict;
  // A mutex counterexample only shows that releases are missing. The `lock` model often gives a
  // smaller one with two simultaneous holders.
  const owned = judged(history, lock, options);
  if (owned.verdict !== 'violated' || owned.core.length >= verdict.core.length) return verdict;
  const { core, coreIsMinimal, context, anomaly, reasons, explanation, summary } = owned;
  return {
    ...verdict,
    core,
    coreIsMinimal,
    context,
    ...(anomaly === undefined ? {} : { anomaly }),
    ...(reasons === undefined ? {} : { reasons }),
    explanation,
    summary,
  };
}

function judged(history: History, model: Model, options: CheckOptions): Verdict {
  refuseUnknownFunctions(history, model);
  const budget: Budget = { ...DEFAULT_BUDGET, ...options.budget };
  const maker = new VerdictMaker(history, model, budget);
  if (!isRegisterModel(model))
    return judgeObjects(
      history,
      model,
      modelTasks(history, model, history.dialect),
      budget,
      options,
      maker,
    );
  const registers = compileRegisters(history, model, history.dialect);
  const zones = zoneCheck(history.columns, registers);
  maker.zonesJudged(registers, zones);
  if (zones.violation !== undefined) {
    const { task, candidates, failed } = zoneTask(history, registers, zones.violation);
    // Report the first result that no order explains. Later ones only repeat the violation.
    const searched = frontierSearch(task.task, FIRST_FAILURE_BUDGET);
    return searched.outcome === 'violated'
      ? maker.violated(task, searched.failedOperation, undefined, zones.violation)
      : maker.violated(task, failed, candidates, zones.violation);
  }
  if (options.witness === true) zoneOrder(history, registers, zones, maker);
  const tasks = registerTasks(history, registers, new Set(zones.undecided.keys()));
  return searchAll(tasks, budget, options, maker);
}

/**
 * A monitor's counterexample is minimized further only if the object has at most this many
 * operations.
 */
const MOST_SEARCHED = 2_000;

const DISCIPLINES = new Map<Model, { kind: 'queue' | 'stack'; discipline: Discipline }>([
  [queue, { kind: 'queue', discipline: outOfTurn }],
  [stack, { kind: 'stack', discipline: outOfNest }],
]);

/**
 * Checks each object with its data type's monitor, and searches those that the monitor cannot
 * decide.
 */
function judgeObjects(
  history: History,
  model: Model,
  tasks: readonly ObjectTask[],
  budget: Budget,
  options: CheckOptions,
  maker: VerdictMaker,
): Verdict {
  const container = DISCIPLINES.get(model);
  const left: ObjectTask[] = [];
  for (const object of tasks) {
    const { op } = object;
    const finding =
      options.witness === true
        ? undefined
        : container === undefined
          ? model === counter
            ? counterMonitor(history, op, history.dialect.initial)
            : shownOrder(model, history, op)
          : containerMonitor(history, op, container.kind, container.discipline);
    if (finding === undefined || finding.outcome === 'not-judged') {
      if (finding !== undefined) maker.fallsBack(finding.because);
      left.push(object);
      continue;
    }
    maker.judgedBy(`${model.name} monitor`);
    if (finding.outcome === 'linearizable') continue;
    if (finding.minimal === false && op.length <= MOST_SEARCHED)
      return maker.violatedAmong(object, finding.operations);
    if (finding.minimal !== undefined)
      return maker.violatedBy(object, finding.operations, finding.minimal);
    // Removing all operations on the other values preserves linearizability, so this subset is a
    // valid counterexample.
    const task = subTask(object.task, finding.operations);
    return maker.violatedFor({ name: object.name, op: task.op, task });
  }
  return searchAll(left, budget, options, maker);
}

function searchAll(
  tasks: readonly ObjectTask[],
  budget: Budget,
  options: CheckOptions,
  maker: VerdictMaker,
): Verdict {
  let left = budget.configurations;
  for (const object of tasks) {
    const result = portfolioSearch(
      object.task,
      { ...budget, configurations: left },
      options.witness,
    );
    left -= result.work;
    maker.searched(object, result);
    if (result.outcome === 'violated') return maker.violated(object, result.failedOperation);
  }
  return maker.finish();
}
