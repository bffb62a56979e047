import { OK, type History } from '../../history/history.ts';
import type { FaultReport } from '../../sim/faults/fault.ts';
import { askedOperations, type AskedCount } from './asked-operations.ts';
import type { Judgement } from './judgement.ts';
import { checkServiceCoverage, judgeClientExits } from './services/service-coverage.ts';
import { formatDuration } from '../spec/units.ts';
import type { World } from '../run/world.ts';

const SAY_IT =
  'If it must be so, say it: `require:` the events, states or figures that must be seen, or the outcomes of scripted operations.';
const LOOK = 'If not, look at what the clients were told: `splitbrain run -v`.';

/**
 * Whether the run put anything to the test: somebody asked for something, something came of it, and what `require:` wants
 * during faults succeeded. Null when there was nobody to ask, and nothing is required. `shown`: a property is violated.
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
  // A shrunk run often has no clients left, and its violation is what it shows.
  if (asksNothing(world) && !shown)
    return {
      verdict: 'vacuous',
      sentence:
        'no client asks for anything, no fault is planned and nothing is required: this run shows nothing. Add topology.clients and a workload or a script.',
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
      sentence: `no ${missing.join(', no ')} succeeded while a fault was active; the scenario requires it.`,
    };
  if (world.required.tellsWhatHappens) return { verdict: 'holds' };
  const telling = tellingOperations(world, asked);
  return (
    judgeWork(world, history, telling) ??
    judgeUnderFaults(world, history, telling) ?? { verdict: 'holds' }
  );
}

/** What clients asked for, without what only looks on, unless they asked for nothing else. */
function tellingOperations(
  { scenario }: World,
  asked: ReadonlyMap<string, AskedCount>,
): ReadonlyMap<string, AskedCount> {
  const looks = scenario.protocol.looks ?? [];
  const changes = [...asked].filter(([f]) => !looks.includes(f));
  return changes.length > 0 ? new Map(changes) : asked;
}

/** Nobody got anything done: then no rule was put to the test. */
function judgeWork(
  { scenario }: World,
  history: History,
  telling: ReadonlyMap<string, AskedCount>,
): Judgement | null {
  const counts = [...telling.values()];
  if (counts.length === 0 || counts.some(({ done }) => done > 0)) return null;
  // Clients that died at work owe nothing; how the others fared after them is what such a run is about.
  const allCut = counts.every(({ asked, cut }) => asked === cut);
  if (allCut && servedAfter(history, scenario.durationUs)) return null;
  const asked = counts.reduce((sum, one) => sum + one.asked, 0);
  const step = scenario.script.find(({ f }) => telling.has(f));
  return {
    verdict: 'vacuous',
    sentence: `0 of ${asked} operations (${[...telling.keys()].join(', ')}) succeeded: nothing was put to the test.`,
    because: [
      step === undefined
        ? SAY_IT
        : `If it must be so, say it: require: { outcomes: { ${step.id}: fail } } (or info, unanswered).`,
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
 * A workload that runs under faults most of the time and gets nothing done while they last: what it does without them is no
 * answer to the scenario's question. A script may well be about what comes after a fault, and of faults that are drawn some
 * seed has a hard lot.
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
    sentence: `faults lasted for ${formatDuration(activeUs)} of ${formatDuration(durationUs)}, and nothing succeeded meanwhile, of ${asked} operations asked for: the run shows only what happens without them.`,
    because: [SAY_IT, LOOK],
  };
}

/** When faults with an effect were active, without overlaps. */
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
