import { FAIL, OK, type History } from '../../history/index.ts';
import type { FaultReport } from '../../sim/index.ts';
import { countInvocations, type InvocationCount } from './operation-counts.ts';
import { cutShort, type CheckResult } from './check-result.ts';
import { formatDuration } from '../spec/units.ts';
import type { World } from '../run/world.ts';
import { findServiceChecks } from './service-checks.ts';

const REQUIRE_ADVICE =
  'If that is intended, use `require:` to state the expected events, states, metrics or operation outcomes.';
const INSPECT_ADVICE = 'Otherwise, inspect the responses with `splitbrain run -v`.';

/**
 * Checks that the run tested something: clients sent requests, some succeeded, and so did the
 * operations in `require.okDuringFaults`. Returns null if there were no requests and nothing is
 * required.
 * @param violation The worst violation of another property.
 * @param hasRequirements False if `require` no longer describes an edited run.
 */
export function checkCoverage(
  world: World,
  history: History,
  violation: 'expected' | 'unexpected' | null,
  hasRequirements: boolean,
): CheckResult | null {
  const isFailed = violation === 'unexpected';
  // The violation may be a known one, and must not let a campaign pass in which nothing works.
  if (isFailed && world.scenario.runsToEnd === true)
    return checkCoverage(
      world,
      history,
      isEmptyScenario(world) ? 'expected' : null,
      hasRequirements,
    );
  const services =
    (isFailed ? null : findServiceChecks(world.scenario)?.checkCoverage?.(world)) ?? null;
  if (services !== null && services.verdict !== 'holds') return services;
  const [untested, ...because] = world.simulation.limits.untested;
  if (untested !== undefined && violation === null)
    return { verdict: 'vacuous', sentence: untested, because };
  const result = checkOperations(world, history, violation !== null, hasRequirements) ?? services;
  // The violation may be the reason why a required operation never succeeded.
  return isFailed && result?.verdict === 'vacuous' ? cutShort(result.sentence) : result;
}

function checkOperations(
  world: World,
  history: History,
  hasViolation: boolean,
  hasRequirements: boolean,
): CheckResult | null {
  const { requireOkDuringFaults } = world.scenario;
  // A shrunk run often has no clients left, but its violation shows that it tested something.
  if (isEmptyScenario(world) && !hasViolation)
    return {
      verdict: 'vacuous',
      sentence:
        'the scenario has no requests, faults or requirements, so nothing was tested. Add topology.clients and a workload or a script.',
    };
  const invoked = countInvocations(history, world.scenario.durationUs);
  if (requireOkDuringFaults.length === 0 && invoked.size === 0) return null;
  const missing = requireOkDuringFaults.filter(
    (f) => (world.operations.get(f)?.okDuringFaults ?? 0) === 0,
  );
  if (missing.length > 0)
    return {
      verdict: 'vacuous',
      sentence: `no ${missing.join(', no ')} succeeded while a fault was active, which require.okDuringFaults requires.`,
    };
  if (hasViolation) return { verdict: 'holds' };
  if (hasRequirements && world.required.definesCoverage) return { verdict: 'holds' };
  if (isScriptedAbort(world)) return { verdict: 'holds' };
  const relevant = selectRelevantOperations(world, invoked);
  return (
    checkAnySuccess(world, history, relevant) ??
    checkSuccessUnderFaults(world, history, relevant) ?? { verdict: 'holds' }
  );
}

/** A script's own faults may abort its only transaction. A workload must still make progress. */
function isScriptedAbort({ scenario, monitor, faults }: World): boolean {
  if (scenario.workload !== null || scenario.nemesis !== null || monitor === null) return false;
  return (
    faults.listEffectiveKinds().length > 0 && scenario.subject.hasTestedAbort?.(monitor) === true
  );
}

/** Leaves out the protocol's read-only operations, unless the clients invoked nothing else. */
function selectRelevantOperations(
  { scenario }: World,
  invoked: ReadonlyMap<string, InvocationCount>,
): ReadonlyMap<string, InvocationCount> {
  const readOnly = scenario.subject.readOnlyOperations ?? [];
  const changes = [...invoked].filter(([f]) => !readOnly.includes(f));
  return changes.length > 0 ? new Map(changes) : invoked;
}

/** Reports the run as not exercised if no operation succeeded. Returns null otherwise. */
function checkAnySuccess(
  { scenario }: World,
  history: History,
  relevant: ReadonlyMap<string, InvocationCount>,
): CheckResult | null {
  const counts = [...relevant.values()];
  if (counts.length === 0 || counts.some(({ succeeded: succeeded }) => succeeded > 0)) return null;
  // If every operation ended in a client crash, the run tests whether clients are served
  // afterwards.
  const allCrashed = counts.every(({ invoked, crashed: crashed }) => invoked === crashed);
  if (allCrashed && hasSuccessAfter(history, scenario.durationUs)) return null;
  // A reader who makes a transaction abort tests that it has no effect. The response shows the
  // abort, or else the reads after the heal do.
  if (
    scenario.isEdited === true &&
    (history.columns.status.includes(FAIL) || hasSuccessAfter(history, scenario.durationUs))
  )
    return null;
  const invoked = counts.reduce((sum, one) => sum + one.invoked, 0);
  const step = scenario.script.find(({ f }) => relevant.has(f));
  return {
    verdict: 'vacuous',
    sentence: `0 of ${invoked} operations (${[...relevant.keys()].join(', ')}) succeeded, so nothing was tested.`,
    because: [
      step === undefined
        ? REQUIRE_ADVICE
        : `If that is intended, state it: require: { outcomes: { ${step.id}: fail } } (or info, unanswered).`,
      INSPECT_ADVICE,
    ],
  };
}

function hasSuccessAfter({ columns, length }: History, healUs: number): boolean {
  for (let index = 0; index < length; index += 1)
    if (columns.invokeTimeUs[index]! >= healUs && columns.status[index] === OK) return true;
  return false;
}

/**
 * Reports the run as not exercised if faults were active for more than half of it and no operation
 * of the workload succeeded during them. Scripts are exempt because they may test what follows a
 * fault, and random faults because some seeds are bound to be this harsh.
 */
function checkSuccessUnderFaults(
  world: World,
  history: History,
  relevant: ReadonlyMap<string, InvocationCount>,
): CheckResult | null {
  const { durationUs, workload, nemesis } = world.scenario;
  const okUnderFaults = [...relevant.keys()].some(
    (f) => (world.operations.get(f)?.okDuringFaults ?? 0) > 0,
  );
  if (workload === null || nemesis !== null || okUnderFaults) return null;
  const spans = listFaultSpans(world.faults.reports(), durationUs);
  const activeUs = spans.reduce((sum, [startUs, endUs]) => sum + endUs - startUs, 0);
  if (activeUs <= durationUs / 2) return null;
  const invoked = history.columns.invokeTimeUs.filter((atUs) =>
    spans.some(([startUs, endUs]) => atUs >= startUs && atUs < endUs),
  ).length;
  if (invoked === 0) return null;
  return {
    verdict: 'vacuous',
    sentence: `faults were active for ${formatDuration(activeUs)} of ${formatDuration(durationUs)}, and none of the ${invoked} operations invoked in that time succeeded, so only fault-free behaviour was tested.`,
    because: [REQUIRE_ADVICE, INSPECT_ADVICE],
  };
}

/** Returns the merged time intervals in which a fault that had an effect was active. */
function listFaultSpans(
  reports: readonly FaultReport[],
  healUs: number,
): [startUs: number, endUs: number][] {
  const spans: [number, number][] = [];
  const active = reports
    .filter(({ effect, startUs }) => effect > 0 && startUs !== null)
    .map(({ startUs, endUs }) => [startUs!, Math.min(endUs ?? healUs, healUs)] as const)
    .sort(([a], [b]) => a - b);
  for (const [startUs, endUs] of active) {
    const last = spans.at(-1);
    if (last !== undefined && startUs <= last[1]) last[1] = Math.max(last[1], endUs);
    else spans.push([startUs, endUs]);
  }
  return spans;
}

function isEmptyScenario({ scenario, schedule, required }: World): boolean {
  return (
    !scenario.subject.selfDriven &&
    scenario.workload === null &&
    scenario.script.length === 0 &&
    schedule.length === 0 &&
    required.idle &&
    Object.keys(scenario.declared).length === 0
  );
}
