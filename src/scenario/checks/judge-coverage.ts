import { OK, type History } from '../../history/history.ts';
import type { FaultReport } from '../../sim/faults/fault.ts';
import { askedOperations, type AskedCount } from './asked-operations.ts';
import type { Judgement } from './judgement.ts';
import { checkServiceCoverage, judgeClientExits } from './services/service-coverage.ts';
import { formatDuration } from '../spec/units.ts';
import type { World } from '../run/world.ts';

const SAY_IT =
  'If that is intended, use `require:` to state the expected events, states, metrics or operation outcomes.';
const LOOK = 'Otherwise, inspect the responses with `splitbrain run -v`.';

/**
 * Checks that the run tested something: clients sent requests, some succeeded, and so did the
 * operations in `require.okDuringFaults`. Returns null if there were no requests and nothing is
 * required.
 * @param hasViolation Whether another property is violated.
 */
export function judgeCoverage(world: World, history: History, shown: boolean): Judgement | null {
  const checks = shown || world.endedAtViolation ? null : checkServiceCoverage(world);
  if (checks === null) return judgeOperations(world, history, shown);
  const gap = checks.find((check) => check.gap !== null)?.gap ?? null;
  return (
    judgeClientExits(world) ??
    (gap === null
      ? (judgeOperations(world, history, shown) ?? { verdict: 'holds' })
      : { verdict: 'vacuous', sentence: gap.reason, because: gap.advice })
  );
}

function judgeOperations(world: World, history: History, shown: boolean): Judgement | null {
  const { requireOkDuringFaults } = world.scenario;
  // A shrunk run often has no clients left, but its violation shows that it tested something.
  if (asksNothing(world) && !shown)
    return {
      verdict: 'vacuous',
      sentence:
        'the scenario has no requests, faults or requirements, so nothing was tested. Add topology.clients and a workload or a script.',
    };
  const asked = askedOperations(history, world.scenario.durationUs);
  if (requireOkDuringFaults.length === 0 && asked.size === 0) return null;
  if (shown || world.endedAtViolation) return { verdict: 'holds' };
  const missing = requireOkDuringFaults.filter(
    (f) => (world.operations.get(f)?.okDuringFaults ?? 0) === 0,
  );
  if (missing.length > 0)
    return {
      verdict: 'vacuous',
      sentence: `no ${missing.join(', no ')} succeeded while a fault was active, which require.okDuringFaults requires.`,
    };
  if (world.required.tellsWhatHappens) return { verdict: 'holds' };
  const telling = tellingOperations(world, asked);
  return (
    judgeWork(world, history, telling) ??
    judgeUnderFaults(world, history, telling) ?? { verdict: 'holds' }
  );
}

/** Leaves out the protocol's read-only operations, unless the clients invoked nothing else. */
function tellingOperations(
  { scenario }: World,
  asked: ReadonlyMap<string, AskedCount>,
): ReadonlyMap<string, AskedCount> {
  const looks = scenario.protocol.looks ?? [];
  const changes = [...asked].filter(([f]) => !looks.includes(f));
  return changes.length > 0 ? new Map(changes) : asked;
}

/** Reports the run as not exercised if no operation succeeded. Returns null otherwise. */
function judgeWork(
  { scenario }: World,
  history: History,
  telling: ReadonlyMap<string, AskedCount>,
): Judgement | null {
  const counts = [...telling.values()];
  if (counts.length === 0 || counts.some(({ done }) => done > 0)) return null;
  // If every operation ended in a client crash, the run tests whether clients are served
  // afterwards.
  const allCut = counts.every(({ asked, cut }) => asked === cut);
  if (allCut && servedAfter(history, scenario.durationUs)) return null;
  const asked = counts.reduce((sum, one) => sum + one.asked, 0);
  const step = scenario.script.find(({ f }) => telling.has(f));
  return {
    verdict: 'vacuous',
    sentence: `0 of ${asked} operations (${[...telling.keys()].join(', ')}) succeeded, so nothing was tested.`,
    because: [
      step === undefined
        ? SAY_IT
        : `If that is intended, state it: require: { outcomes: { ${step.id}: fail } } (or info, unanswered).`,
      LOOK,
    ],
  };
}

function servedAfter({ columns, length }: History, healUs: number): boolean {
  for (let index = 0; index < length; index += 1)
    if (columns.invokeTimeUs[index]! >= healUs && columns.status[index] === OK) return true;
  return false;
}

/**
 * Reports the run as not exercised if faults were active for more than half of it and no operation
 * of the workload succeeded during them. Scripts are exempt because they may test what follows a
 * fault, and random faults because some seeds are bound to be this harsh.
 */
function judgeUnderFaults(
  world: World,
  history: History,
  telling: ReadonlyMap<string, AskedCount>,
): Judgement | null {
  const { durationUs, workload, nemesis } = world.scenario;
  const okUnderFaults = [...telling.keys()].some(
    (f) => (world.operations.get(f)?.okDuringFaults ?? 0) > 0,
  );
  if (workload === null || nemesis !== null || okUnderFaults) return null;
  const spans = spansOf(world.faults.reports(), durationUs);
  const activeUs = spans.reduce((sum, [startUs, endUs]) => sum + endUs - startUs, 0);
  if (activeUs <= durationUs / 2) return null;
  const asked = history.columns.invokeTimeUs.filter((atUs) =>
    spans.some(([startUs, endUs]) => atUs >= startUs && atUs < endUs),
  ).length;
  if (asked === 0) return null;
  return {
    verdict: 'vacuous',
    sentence: `faults were active for ${formatDuration(activeUs)} of ${formatDuration(durationUs)}, and none of the ${asked} operations invoked in that time succeeded, so only fault-free behaviour was tested.`,
    because: [SAY_IT, LOOK],
  };
}

/** Returns the merged time intervals in which a fault that had an effect was active. */
function spansOf(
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

function asksNothing({ scenario, schedule, required }: World): boolean {
  return (
    scenario.protocol.asksItself !== true &&
    scenario.workload === null &&
    scenario.script.length === 0 &&
    schedule.length === 0 &&
    required.idle &&
    Object.keys(scenario.declared).length === 0
  );
}
