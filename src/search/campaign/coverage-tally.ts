import { isConsistency } from '../../checker/index.ts';
import {
  adviseOnTurningOff,
  COVERAGE,
  isSometimes,
  isUserInvariant,
  LIVENESS,
  SETTINGS_TRIED,
  UNCHECKED_HISTORY,
  UNTESTED_HISTORY,
  type PropertyResult,
  type RouteCount,
  type RunResult,
  type RequestCounts,
  mergeRoutes,
  listFailingRoutes,
  adviseOnDeclaring,
  describeFailingRoutes,
  summarizeServices,
  countRoutes,
} from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import { measureAdmin, mergeAdmin, type AdminTally } from './admin-tally.ts';
import { measureGoals, mergeGoals, type GoalTally } from './goal-tally.ts';
import { measureSkips, mergeSkips, type SkipTally } from './skip-tally.ts';
import { getTallies } from './campaign-subject.ts';

// One run may miss what another one tests, so coverage is checked over all seeds. Its aspects are
// counted separately: a seed that never attempts a write must not hide that every write fails.

const NEVER_TRUE =
  'its `sometimes` check was not true. Use more seeds, a longer run, or other clients or faults.';

const NO_READ =
  'the clients recorded no read, so no write could have been lost. Record a read, add a rule or an invariant, or set `model: null`.';

/** Faults may hit every request to a rare route in fewer runs than this. */
const MIN_FAILED_RUNS = 3;

interface AspectCount {
  readonly tested: number;
  readonly untested: number;
  /** The first run that did not test this aspect. */
  readonly example?: { readonly seed: string; readonly reason: string };
}

interface RouteTally {
  readonly runs: number;
  readonly counts: readonly RouteCount[];
}

/** The coverage of runs: the goals of a protocol, or the aspects of services and nodes. */
export interface CoverageTally extends AdminTally, GoalTally, SkipTally {
  /** Counts keyed by `scenario/property` and `scenario/property/aspect`. */
  aspects?: Record<string, AspectCount>;
  requests?: RequestCounts;
  /** The requests of each scenario by route. Missing if there were none. */
  routes?: Record<string, RouteTally>;
}

/** A property with an aspect that some runs missed and no run tested. */
export interface CoverageGap {
  /** The name in the form `scenario/property`. */
  readonly name: string;
  readonly runs: number;
  readonly seed: string;
  readonly reason: string;
  /** True if the reason names routes that never succeeded, with their counts from all runs. */
  readonly isForRoutes?: true;
}

/** Measures the coverage of one run, considering only `properties`. */
export function measureCoverage(
  scenario: string,
  result: RunResult,
  properties: readonly PropertyResult[] = result.properties,
): CoverageTally {
  const tallies = getTallies(result.scenario.subject);
  const aspects: Record<string, AspectCount> = {};
  const count = (name: string, reasons: readonly string[] | null): void => {
    // A violation ends a run early, so it was not expected to test the rest.
    if (reasons !== null && result.world.isStoppedByViolation) return;
    const example = reasons === null ? null : { seed: result.seed, reason: reasons.join(' ') };
    aspects[`${scenario}/${name}`] =
      example === null ? { tested: 1, untested: 0 } : { tested: 0, untested: 1, example };
  };
  for (const [goal, isReached] of tallies.listGoals?.(result.world) ?? [])
    count(goal, isReached ? null : [NEVER_TRUE]);
  for (const property of properties.filter(isUserInvariant)) {
    const { name, verdict, notJudged, sentence, because } = property;
    if (verdict === 'vacuous') count(name, [sentence, ...because]);
    if (verdict !== 'holds') continue;
    if (notJudged === undefined) count(name, null);
    else count(name, [isSometimes(property) ? NEVER_TRUE : `${notJudged}.`]);
  }
  if (!result.scenario.subject.selfDriven) {
    // A suite skips an `eventually` rule in some runs, but must not in all.
    for (const { name, notJudged } of properties)
      if (result.scenario.subject.ownProperties?.includes(name) === true)
        count(name, notJudged === undefined ? null : [`${notJudged}.`]);
    return {
      ...(Object.keys(aspects).length > 0 && { aspects }),
      ...measureGoals(scenario, result),
      ...measureSkips(scenario, result),
      ...measureAdmin(scenario, result),
      ...measureUntriedSettings(scenario, result),
    };
  }
  for (const property of properties) {
    const { name, verdict, notJudged, sentence, because } = property;
    if (result.scenario.requiredChecks?.some((check) => check === name) === true)
      count(name, explainUnexamined(property));
    if (verdict !== 'vacuous' && verdict !== 'holds') continue;
    const reasons = verdict === 'vacuous' ? [sentence, ...because] : null;
    if (name === LIVENESS) count(name, reasons);
    const own = tallies.listAspects?.(result.world, property, reasons);
    for (const aspect of own ?? (hasAspects(name) ? [[name, reasons] as const] : []))
      count(...aspect);
    if (!isConsistency(name)) continue;
    if (reasons === null ? notJudged === undefined && hasReads(result) : hasSuccess(result))
      count(`${name}/results`, reasons);
    else if (hasSuccess(result) && reliesOnUnreadWrites(result))
      count(`${name}/results`, [NO_READ]);
  }
  const summary = summarizeServices(result.world);
  if (summary === null) return { aspects };
  const { responses, unanswered, failedConnections } = summary;
  const routes = countRoutes(result.world).map(({ example, ...counts }) => ({
    ...counts,
    ...(example !== undefined && { example: { ...example, seed: result.seed } }),
  }));
  return {
    aspects,
    requests: { responses, unanswered, failedConnections },
    ...(routes.length > 0 && { routes: { [scenario]: { runs: 1, counts: routes } } }),
  };
}

/** Returns null if the built-in check examined something in the run. */
function explainUnexamined({
  name,
  verdict,
  notJudged,
  sentence,
}: PropertyResult): string[] | null {
  if (verdict !== 'vacuous' && notJudged === undefined) return null;
  return [notJudged === undefined ? sentence : `${notJudged}.`, adviseOnTurningOff(name)];
}

function hasAspects(property: string): boolean {
  return property === COVERAGE || isConsistency(property);
}

function hasSuccess({ operations }: RunResult): boolean {
  return [...operations.values()].some(({ ok }) => ok > 0);
}

function hasReads({ notes }: RunResult): boolean {
  return notes.every(({ kind }) => kind !== UNTESTED_HISTORY);
}

/** The body of a test, a rule or an invariant may check the writes in place of a read. */
function reliesOnUnreadWrites({ notes, properties, scenario: { subject } }: RunResult): boolean {
  return (
    subject.isRepeatable === true &&
    notes.some(({ kind }) => kind === UNTESTED_HISTORY || kind === UNCHECKED_HISTORY) &&
    subject.ownProperties!.every(isConsistency) &&
    !properties.some(isUserInvariant)
  );
}

/** The result does not depend on the order in which parts are merged. */
export function mergeCoverage(total: CoverageTally, other: CoverageTally): void {
  const { aspects, requests, routes } = other;
  mergeGoals(total, other);
  mergeSkips(total, other);
  mergeAdmin(total, other);
  for (const [scenario, part] of Object.entries(routes ?? {})) {
    const { runs, counts } = (total.routes ??= {})[scenario] ?? { runs: 0, counts: [] };
    total.routes[scenario] = {
      runs: runs + part.runs,
      counts: mergeRoutes([...counts, ...part.counts]),
    };
  }
  for (const [name, part] of Object.entries(aspects ?? {})) {
    const sum = (total.aspects ??= {})[name];
    total.aspects[name] = sum === undefined ? part : addAspects(sum, part);
  }
  if (requests !== undefined)
    total.requests =
      total.requests === undefined ? requests : addRequests(total.requests, requests);
}

function addAspects(a: AspectCount, b: AspectCount): AspectCount {
  const [example] = [a.example ?? [], b.example ?? []]
    .flat()
    .sort((x, y) => x.seed.length - y.seed.length || (x.seed < y.seed ? -1 : 1));
  const sum = { tested: a.tested + b.tested, untested: a.untested + b.untested };
  return example === undefined ? sum : { ...sum, example };
}

function addRequests(a: RequestCounts, b: RequestCounts): RequestCounts {
  const classes = Object.keys({ ...a.responses, ...b.responses }).sort((x, y) => (x < y ? -1 : 1));
  return {
    responses: Object.fromEntries(
      classes.map((name) => [name, (a.responses[name] ?? 0) + (b.responses[name] ?? 0)]),
    ),
    unanswered: a.unanswered + b.unanswered,
    failedConnections: a.failedConnections + b.failedConnections,
  };
}

/** Returns at most one gap for each property, and one for the routes of each scenario. */
export function listCoverageGaps(tally: CoverageTally): CoverageGap[] {
  return [...listAspectGaps(tally), ...listRouteGaps(tally)];
}

/** Lists the routes of each scenario, ordered by its name. */
export function listRoutes({ routes = {} }: CoverageTally): [scenario: string, RouteTally][] {
  return Object.entries(routes).sort(([a], [b]) => compareText(a, b));
}

function listRouteGaps(tally: CoverageTally): CoverageGap[] {
  return listRoutes(tally).flatMap(([scenario, { runs, counts }]) => {
    const failing = listFailingRoutes(counts, Math.min(runs, MIN_FAILED_RUNS));
    if (failing.length === 0) return [];
    const { seed, advice } = failing[0]!.example!;
    const declaration = adviseOnDeclaring(failing.map(({ route }) => route));
    const summary = `${describeFailingRoutes(failing)}.`;
    const reason = `${summary} ${declaration} ${advice}`;
    return [{ name: `${scenario}/${COVERAGE}`, runs, seed, reason, isForRoutes: true }];
  });
}

function measureUntriedSettings(scenario: string, { seed, properties }: RunResult): CoverageTally {
  const reason = properties.find(({ name }) => name === SETTINGS_TRIED)?.sentence;
  if (reason === undefined) return {};
  return {
    aspects: {
      [`${scenario}/${SETTINGS_TRIED}`]: { tested: 0, untested: 1, example: { seed, reason } },
    },
  };
}

function listAspectGaps({ aspects = {} }: CoverageTally): CoverageGap[] {
  const gaps = new Map<string, CoverageGap>();
  for (const key of Object.keys(aspects).sort((x, y) => (x < y ? -1 : 1))) {
    const { tested, untested, example } = aspects[key]!;
    // The name of an invariant may contain a slash.
    const [scenario = '', property = ''] = key.split('/');
    const name = hasAspects(property) ? `${scenario}/${property}` : key;
    if (tested === 0 && example !== undefined && !gaps.has(name))
      gaps.set(name, { name, runs: untested, ...example });
  }
  return [...gaps.values()];
}
