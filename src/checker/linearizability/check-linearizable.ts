// Overview: Checks linearizability one object at a time, which is sound because linearizability is
// local (Herlihy and Wing 1990). Registers with distinct values use the linear-time check in
// zones/, and collections and counters use the specialized algorithms in monitors/. Everything else
// falls back to the search in search/ (Wing and Gong, Lowe). stream/ runs the same search while a
// history is being recorded.

import type { History } from '../../history/index.ts';
import type { CheckOptions } from '../check-options.ts';
import { compileRegisters } from './compile/compile-registers.ts';
import { validateFunctions } from './compile/validate-operations.ts';
import { compileModelTasks, compileRegisterTasks } from './compile/search-tasks.ts';
import type { ObjectTask } from './compile/search-tasks.ts';
import type { Model } from '../models/model.ts';
import { counter, queue, stack } from '../models/containers.ts';
import { lock, mutex } from '../models/locks.ts';
import { prepareModel } from '../models/prepare-model.ts';
import { isRegisterModel } from '../models/register.ts';
import { Specification } from '../models/specification.ts';
import { checkContainer, type OrderCheck } from './monitors/container-monitor.ts';
import { checkCounter } from './monitors/counter-monitor.ts';
import { findFifoViolation } from './monitors/queue-monitor.ts';
import { findLifoViolation } from './monitors/nesting.ts';
import { checkAppendOnly } from './monitors/append-only-monitor.ts';
import type { MonitorResult } from './monitors/put-take-pairs.ts';
import { verifyReportedLinearization } from './reported-linearization.ts';
import { subTask } from './search/search-task.ts';
import { DEFAULT_BUDGET, type Budget } from './search/budget.ts';
import { portfolioSearch } from './search/portfolio.ts';
import { findUntested } from '../verdict/untested.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { VerdictBuilder } from '../verdict/verdict-builder.ts';
import { frontierSearch } from './search/frontier-search.ts';
import { checkZones } from './zones/zone-check.ts';
import { createZoneTask } from './zones/zone-task.ts';
import { recordZoneOrders } from './zones/zone-order.ts';

/**
 * The budget for finding the earliest failure among the operations on the two conflicting values.
 * If it runs out, the operations at the zone boundaries are reported instead.
 */
const FIRST_FAILURE_BUDGET: Budget = { configurations: 200_000, bytes: 64 * 1024 * 1024 };

/** Checks each object with the cheapest exact algorithm that applies, and combines the results. */
export function checkLinearizable(
  recorded: History,
  requested: Model,
  options: CheckOptions,
): Verdict {
  const { history, model, searched } = prepareModel(recorded, requested);
  const run = (chosen: Model): Verdict => checkWithModel(history, chosen, options);
  const verdict =
    searched instanceof Specification ? searched.checkWithSymmetry(run) : run(searched);
  if (verdict.verdict === 'holds') return { ...verdict, ...findUntested(history, model) };
  if (requested !== mutex || verdict.verdict !== 'violated' || verdict.core.length <= 2)
    return verdict;
  // A mutex counterexample only shows that releases are missing. The `lock` model often gives a
  // smaller one with two simultaneous holders.
  const owned = checkWithModel(history, lock, options);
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

/** Whether a linearization is found within the budget. Spends nothing on explaining a violation. */
export function proveLinearizable(recorded: History, requested: Model, budget: Budget): boolean {
  const { history, searched } = prepareModel(recorded, requested);
  let left = budget.configurations;
  const hasOrder = ({ task }: ObjectTask): boolean => {
    if (verifyReportedLinearization(history, task) !== null) return true;
    const { outcome, work } = portfolioSearch(task, { ...budget, configurations: left });
    left -= work;
    return outcome === 'linearizable';
  };
  if (isRegisterModel(searched)) {
    const registers = compileRegisters(history, searched, history.dialect);
    const { violation, undecided } = checkZones(history.columns, registers);
    if (violation !== undefined) return false;
    return compileRegisterTasks(history, registers, new Set(undecided.keys())).every(hasOrder);
  }
  const prove = (model: Model): boolean =>
    compileModelTasks(history, model, history.dialect).every((object) => {
      const outcome = runMonitor(history, model, object.op)?.outcome ?? 'not-judged';
      return outcome === 'not-judged' ? hasOrder(object) : outcome === 'linearizable';
    });
  return searched instanceof Specification ? searched.checkWithSymmetry(prove) : prove(searched);
}

function checkWithModel(history: History, model: Model, options: CheckOptions): Verdict {
  validateFunctions(history, model);
  const budget: Budget = { ...DEFAULT_BUDGET, ...options.budget };
  const builder = new VerdictBuilder(history, model, budget);
  if (!isRegisterModel(model))
    return checkObjects(
      history,
      model,
      compileModelTasks(history, model, history.dialect),
      budget,
      options,
      builder,
    );
  const registers = compileRegisters(history, model, history.dialect);
  const zones = checkZones(history.columns, registers);
  builder.recordZones(registers, zones);
  if (zones.violation !== undefined) {
    const { task, candidates, failed } = createZoneTask(history, registers, zones.violation);
    // Report the first result that no order explains. Later ones only repeat the violation.
    const searched = frontierSearch(task.task, FIRST_FAILURE_BUDGET);
    return searched.outcome === 'violated'
      ? builder.violated(task, searched.failedOperation, undefined, zones.violation)
      : builder.violated(task, failed, candidates, zones.violation);
  }
  if (options.witness === true) recordZoneOrders(history, registers, zones, builder);
  const tasks = compileRegisterTasks(history, registers, new Set(zones.undecided.keys()));
  return searchAll(history, tasks, budget, options, builder);
}

/**
 * A monitor's counterexample is minimized further only if the object has at most this many
 * operations.
 */
const MAX_OPERATIONS_TO_MINIMIZE = 2_000;

const DISCIPLINES = new Map<Model, { kind: 'queue' | 'stack'; discipline: OrderCheck }>([
  [queue, { kind: 'queue', discipline: findFifoViolation }],
  [stack, { kind: 'stack', discipline: findLifoViolation }],
]);

/**
 * Checks each object with its data type's monitor, and searches those that the monitor cannot
 * decide.
 */
function checkObjects(
  history: History,
  model: Model,
  tasks: readonly ObjectTask[],
  budget: Budget,
  options: CheckOptions,
  builder: VerdictBuilder,
): Verdict {
  const left: ObjectTask[] = [];
  for (const object of tasks) {
    const { op } = object;
    const finding = options.witness === true ? undefined : runMonitor(history, model, op);
    if (finding === undefined || finding.outcome === 'not-judged') {
      if (finding !== undefined) builder.recordFallback(finding.because);
      left.push(object);
      continue;
    }
    builder.recordProcedure(`${model.name} monitor`);
    if (finding.outcome === 'linearizable') continue;
    if (finding.minimal === false && op.length <= MAX_OPERATIONS_TO_MINIMIZE)
      return builder.violatedAmong(object, finding.operations);
    if (finding.minimal !== undefined)
      return builder.violatedBy(object, finding.operations, finding.minimal);
    // Removing all operations on the other values preserves linearizability, so this subset is a
    // valid counterexample.
    const task = subTask(object.task, finding.operations);
    return builder.violatedFor({ name: object.name, op: task.op, task });
  }
  return searchAll(history, left, budget, options, builder);
}

function runMonitor(history: History, model: Model, op: Int32Array): MonitorResult | undefined {
  const container = DISCIPLINES.get(model);
  if (container !== undefined)
    return checkContainer(history, op, container.kind, container.discipline);
  return model === counter
    ? checkCounter(history, op, history.dialect.initial)
    : checkAppendOnly(model, history, op);
}

function searchAll(
  history: History,
  tasks: readonly ObjectTask[],
  budget: Budget,
  options: CheckOptions,
  builder: VerdictBuilder,
): Verdict {
  let left = budget.configurations;
  for (const object of tasks) {
    const reported = verifyReportedLinearization(history, object.task);
    if (reported !== null) {
      builder.recordProcedure('verifying the order that the store reported');
      if (options.witness === true) builder.recordOrder(reported);
      continue;
    }
    const result = portfolioSearch(
      object.task,
      { ...budget, configurations: left },
      options.witness,
    );
    left -= result.work;
    builder.recordSearch(object, result);
    if (result.outcome === 'violated') return builder.violated(object, result.failedOperation);
  }
  return builder.finish();
}
