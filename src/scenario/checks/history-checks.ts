import { dependsOnSessions, READS, type Consistency, type Model } from '../../checker/index.ts';
import { History } from '../../history/index.ts';
import { getModel } from '../../protocols/index.ts';
import { listRecordingNodes, withClientNames } from '../run/client-names.ts';
import { CONVERGENCE, isEventualModel, listCheckedLevels } from '../model/consistency-levels.ts';
import { withClientMoves } from './client-moves.ts';
import { excuseAnomalies } from './excused-anomalies.ts';
import { findFurtherAnomalies, hasIndependentKeys } from './further-anomalies.ts';
import { NO_FINAL_READS, checkLevels } from './level-checks.ts';
import { PassedHistories } from './passed-histories.ts';
import { createUncheckedNote, checkWithInferredModel } from './infer-model.ts';
import {
  createProperty,
  isUntested,
  NOT_HEALED,
  skip,
  skipUnasked,
  reportNoSuccess,
  type Findings,
  type CheckResult,
} from './check-result.ts';
import { LINEARIZABLE } from '../model/property-names.ts';
import { findAcceptedRisk } from '../model/risks.ts';
import type { Scenario } from '../model/scenario.ts';
import type { World } from '../run/world.ts';

/** The kind of the checker's notes, such as that a history contains no read. */
export const UNTESTED_HISTORY = 'untested-history';

const NO_HISTORY: CheckResult = {
  verdict: 'vacuous',
  sentence: '`suiteLevel` needs recorded operations and a model, such as kv.',
  procedure: 'none',
};

const passedHistories = new PassedHistories();

/**
 * Checks the history at each promised or declared level. The weakest comes first: its
 * counterexample is the smallest.
 */
export function checkHistoryLevels(
  world: World,
  history: History,
  only?: readonly string[],
): Findings {
  const { scenario } = world;
  const model = getModel(scenario.subject);
  const levels = listCheckedLevels(scenario).filter((level) => only?.includes(level) ?? true);
  if (only !== undefined && levels.length === 0) return [];
  const fallback = model === null ? scenario.subject.withoutModel?.(world.monitor) : undefined;
  const { limits } = world.simulation;
  if (fallback === 'note' && history.length > 0)
    limits.note(createUncheckedNote(history, '`model` is null, or the test checks them itself'));
  const isChecked = model !== null || (fallback === 'infer' && history.length > 0);
  // Without clients or without a model, only the levels that the scenario declares are reported.
  if ((world.drivers.length === 0 && history.length === 0) || !isChecked)
    return levels.map((level) => [level, scenario.suiteLevel === undefined ? null : NO_HISTORY]);
  const unguaranteed: Findings = listCheckedLevels(scenario).includes(LINEARIZABLE)
    ? []
    : [[LINEARIZABLE, skipUnguaranteed(scenario)]];
  const noSuccess = reportNoSuccess(history);
  if (noSuccess !== null)
    return [...levels.map((level) => [level, noSuccess] as const), ...unguaranteed];
  const place = world.listWitnessedPositions() ?? history.columns.place;
  const ordered = new History({ ...history.columns, place }, history.dialect);
  const named = withClientNames(ordered, listRecordingNodes(scenario));
  const { quietAfter } = world;
  const used: { model: string | Model | null } = { model };
  const checkWith = (chosen: string | Model): Map<Consistency, CheckResult> => {
    used.model = chosen;
    return checkLevels(named, {
      model: chosen,
      levels,
      declared: scenario.suiteLevel === undefined ? Object.keys(scenario.declared) : levels,
      quietAfter,
      isDecisive: world.violations.length === 0,
      passed: scenario.subject.isBuiltIn ? passedHistories : undefined,
    });
  };
  const verdicts =
    model === null ? checkWithInferredModel(history, levels, checkWith, limits) : checkWith(model);
  const findings = levels.map((level) => {
    if (!canConverge(world) && (level === CONVERGENCE || isEventualModel(model)))
      return [level, skipUnasked(NOT_HEALED)] as const;
    // An eventual model takes each client's last read as final, however early it came.
    if (level === CONVERGENCE && quietAfter === null && scenario.subject.agreement !== undefined)
      return [level, skipUnasked(NO_FINAL_READS)] as const;
    const result = allowExpectedFailure(world, verdicts.get(level)!);
    for (const message of result.notes ?? []) limits.note({ kind: UNTESTED_HISTORY, message });
    // Any order explains a history of writes alone, so a declared level holds.
    if (isUntested(result) && scenario.declared[level] !== undefined)
      return [level, { verdict: 'holds', procedure: 'no answer that could be wrong' }] as const;
    if (result.verdict !== 'violated' && result.verdict !== 'inconclusive')
      return [level, result] as const;
    return [level, explainViolation(world, level, named, used.model!, result)] as const;
  });
  return [...findings.reverse(), ...unguaranteed];
}

/** Looks past the anomalies that are excused, and with `runToEnd` also past the first that is not. */
function explainViolation(
  world: World,
  level: Consistency,
  history: History,
  model: string | Model,
  result: CheckResult,
): CheckResult {
  const { scenario, quietAfter, historyViolationEvent } = world;
  const check = (rest: History): CheckResult =>
    checkLevels(rest, { model, levels: [level], quietAfter }).get(level)!;
  const explain = (checked: History, found: CheckResult): CheckResult => {
    if (found.verdict !== 'violated' && found.verdict !== 'inconclusive') return found;
    const remaining = excuseAnomalies(world, level, checked, found, check);
    if (remaining.verdict !== 'violated') return remaining;
    return dependsOnSessions(level) ? withClientMoves(world, history, remaining) : remaining;
  };
  let first = explain(history, result);
  if (first.verdict !== 'violated') return first;
  if (first === result && level === LINEARIZABLE)
    first = { ...first, event: historyViolationEvent };
  if (scenario.runsToEnd !== true || !hasIndependentKeys(model)) return first;
  const further = findFurtherAnomalies(history, first, (rest) => explain(rest, check(rest))).map(
    (one) => createProperty(level, one, scenario.declared[level]),
  );
  return further.length === 0 ? first : { ...first, further };
}

/** A store that replicates in the background may have left a write on a server that stays cut off. */
export function canConverge({ core, scenario }: World): boolean {
  return core === null || (scenario.subject.agreement ?? scenario.suiteLevel) === undefined;
}

/**
 * Skips the check, instead of reporting a coverage gap, if all reads or all writes failed for a
 * known reason: a script or a built-in protocol may demonstrate exactly that, or the run has found
 * the cause.
 */
function allowExpectedFailure(world: World, result: CheckResult): CheckResult {
  const { failure } = result;
  if (failure === undefined) return result;
  const { script, subject } = world.scenario;
  const isExpected =
    script.length > 0 ||
    subject.isBuiltIn ||
    subject.basedOn !== undefined ||
    world.required.definesCoverage ||
    world.violations.length > 0 ||
    world.simulation.failures.length > 0 ||
    (failure.cause === 'writes-failed' && areWritesInterrupted(world));
  return isExpected ? skip(failure.reason) : result;
}

function areWritesInterrupted(world: World): boolean {
  const writes = [...world.operations].flatMap(([f, count]) => (READS.includes(f) ? [] : [count]));
  const unknown = writes.reduce((sum, { info }) => sum + info, 0);
  return unknown > 0 && writes.every(({ fail }) => fail === 0) && canFaultsExplain(world, unknown);
}

/**
 * Whether the scenario's own faults can account for this many writes of unknown outcome. A scenario
 * that kills a service during its only write, and then reads, tests exactly that outcome.
 */
export function canFaultsExplain({ scenario, faults, drivers }: World, writes: number): boolean {
  if (scenario.nemesis !== null) return false;
  return writes <= faults.listEffectiveKinds().length * drivers.length;
}

function skipUnguaranteed(scenario: Scenario): CheckResult {
  const checked = listCheckedLevels(scenario).join(', ');
  const risk = findAcceptedRisk(scenario, LINEARIZABLE);
  return {
    verdict: 'holds',
    notJudged:
      risk === undefined
        ? `the run checks ${checked === '' ? 'no consistency level' : `only ${checked}`}`
        : `it may fail, because ${risk.reason}`,
    procedure: 'not asked',
  };
}
