// The lines of a campaign's summary that say what it exercised, and what it did not.

import {
  COVERAGE,
  isBuiltIn,
  isCheckName,
  isExperimentCheck,
  NO_EXCEPTIONS,
  NO_HUNG_REQUESTS,
  listDormantChecks,
  listUnsuccessful,
  resolvePropertyName,
  SERVICE_RECOVERS,
  NO_DUPLICATE_SIDE_EFFECTS,
} from '../../scenario/index.ts';
import {
  countRuns,
  countScenario,
  isSuite,
  listExemptions,
  listGoals,
  listRoutes,
  type CampaignEvaluation,
  type CampaignResult,
  type Omission,
  type Subject,
  type VerdictCounts,
} from '../../search/index.ts';
import { formatCount, visible, wrapAfterLabel } from '../text/format.ts';
import { describeUncalledRoutes } from '../text/route-lines.ts';
import { describeMarks } from './mark-lines.ts';

const LABEL_WIDTH = 15;
const MAX_NAMED_PROPERTIES = 3;

/** The verdicts on one property of one scenario. */
interface Row {
  readonly scenario: string;
  readonly property: string;
  readonly counts: VerdictCounts;
}

/** Without `isVerbose`, names only the gaps that the user can close, or that concern the user's code. */
export function formatCampaignCoverage(
  result: CampaignResult,
  { omissions, scenarios }: CampaignEvaluation,
  isVerbose: boolean,
  width: number,
): string[] {
  // A suite varies its settings, so not every property applies to every run.
  const detailed = result.subjects.flatMap(({ document }) =>
    isVerbose || !isSuite(document) ? document.name : [],
  );
  const intended = omissions.filter(({ isIntended }) => isIntended === true);
  // Checks, plans and the end of the campaign have lines of their own.
  const skipped = intended.filter(
    ({ kind, scenario }) =>
      kind !== 'check' &&
      kind !== 'plan' &&
      (kind !== 'seed' || scenario !== undefined || result.ended === 'complete'),
  );
  const lines: readonly LabelledTexts[] = [
    ...(isVerbose ? listTotals(result) : []),
    ['assumed', describeAssumed(result, scenarios)],
    ...listLimitsOfSettings(result, isVerbose),
    ...(detailed.length === 0 ? [] : listSkippedChecks(result, detailed, isVerbose)),
    [
      'not run',
      [...describeOmittedChecks(result, intended), ...skipped.map(({ reason }) => reason)],
    ],
    ['turned off', describeDormantChecks(result)],
    ['cut short', describeCutShort(result, isVerbose)],
    ['not exercised', describeFailingRoutes(result)],
    ['never called', describeUncalled(result)],
    ['marks', describeMarks(result, isVerbose)],
    ['excused', describeExemptions(result, detailed)],
  ];
  return lines.flatMap(([label, texts]) =>
    texts.flatMap((text) => wrapAfterLabel(`  ${label.padEnd(LABEL_WIDTH)}`, visible(text), width)),
  );
}

type LabelledTexts = readonly [label: string, texts: readonly string[]];

/** A run that has no verdict on a property, such as one without a liveness phase, did not check it. */
export function listRows({ tally, subjects }: CampaignResult): Row[] {
  const protocols = subjects.filter(runsBuiltIn).map(({ document }) => document.name);
  return Object.entries(tally.verdicts).map(([key, counts]): Row => {
    const slash = key.indexOf('/');
    const [scenario, property] = [key.slice(0, slash), key.slice(slash + 1)];
    const { holds = 0, violated = 0, inconclusive = 0, vacuous = 0, notJudged = 0 } = counts;
    const unchecked =
      countScenario(tally, scenario).runs - holds - violated - inconclusive - vacuous;
    const isMissing = protocols.includes(scenario) && holds > 0 && unchecked > notJudged;
    return { scenario, property, counts: isMissing ? { ...counts, notJudged: unchecked } : counts };
  });
}

/** A campaign that passes names the properties that no run decided. */
function describeCutShort(result: CampaignResult, isVerbose: boolean): string[] {
  const rows = listRows(result).filter(({ counts }) => counts.cutShort !== undefined);
  // The reason of an inconclusive run already says why it ended early.
  if (rows.length === 0 || (!isVerbose && result.tally.inconclusive > 0)) return [];
  const names = [...new Set(rows.map(({ property }) => property))];
  const runs = Math.max(...rows.map(({ counts }) => counts.cutShort!));
  const never = rows.filter(({ counts }) => countChecked(counts) === 0);
  const total = `${names.length > MAX_NAMED_PROPERTIES ? `${names.length} properties` : names.join(', ')}: not decided in up to ${formatCount(runs, 'run')}, which ended early`;
  return [
    ...(isVerbose ? [total] : []),
    ...(result.tally.failed > 0 ? [] : describeRows(result, never, 'not decided in any run')),
  ];
}

/** A suite with the user's settings may pass only because they keep it from its hardest runs. */
function listLimitsOfSettings(result: CampaignResult, isVerbose: boolean): LabelledTexts[] {
  const changed = result.subjects.filter(
    (subject) =>
      runsBuiltIn(subject) && subject.document.pinned?.some((key) => key.startsWith('config')),
  );
  if (changed.length === 0 || result.tally.failed > 0) return [];
  return [['not applicable', isVerbose ? [] : describeInapplicableGoals(result)]];
}

function describeAssumed(
  { tally }: CampaignResult,
  scenarios: CampaignEvaluation['scenarios'],
): string[] {
  if (tally.failed > 0) return [];
  return scenarios.flatMap(({ name, assumed }) =>
    assumed === undefined ? [] : `${scenarios.length === 1 ? '' : `${name}: `}${assumed}`,
  );
}

function listTotals(result: CampaignResult): LabelledTexts[] {
  const partly = listUnexcusedRows(result).filter(({ counts }) =>
    isPartlyChecked(counts, result.tally.inconclusive > 0),
  );
  return [
    ['exercised', [describeExercised(result, listRows(result))]],
    ['reached', describeReachedGoals(result)],
    ['not reached', describeOptionalGoals(result)],
    ['not applicable', describeInapplicableGoals(result)],
    ['partly checked', describeRows(result, partly, 'skipped or undecided in some runs')],
  ];
}

/** An exemption has a line of its own, with the reason. */
function listUnexcusedRows(result: CampaignResult): Row[] {
  return listRows(result).filter(
    ({ scenario, property }) => result.tally.exemptions?.[`${scenario}/${property}`] === undefined,
  );
}

function listSkippedChecks(
  result: CampaignResult,
  scenarios: readonly string[],
  isVerbose: boolean,
): LabelledTexts[] {
  const never = listUnexcusedRows(result).filter(
    (row) =>
      scenarios.includes(row.scenario) &&
      isNeverChecked(row.counts) &&
      (isVerbose || isUsersCheck(result, row)),
  );
  const hasOnlyServiceChecks =
    Object.keys(result.tally.operations).length === 0 &&
    isOnlyServices([...new Set(listRows(result).map(({ property }) => property))]);
  return [
    ['skipped', describeRows(result, never, 'not checked in any run (`run -v` shows why)')],
    ['not checked', hasOnlyServiceChecks ? ['responses: the clients do not call `record()`'] : []],
  ];
}

/** Returns true if the property checks the user's code, or the scenario asks for it. */
function isUsersCheck({ subjects }: CampaignResult, { scenario, property }: Row): boolean {
  const subject = subjects.find(({ document }) => document.name === scenario);
  if (subject === undefined || !runsBuiltIn(subject)) return true;
  return Object.keys(subject.document.properties ?? {})
    .map(resolvePropertyName)
    .includes(property);
}

export function runsBuiltIn({ document, protocols }: Subject): boolean {
  const protocol = protocols[document.protocol];
  return protocol !== undefined && isBuiltIn(protocol);
}

/** Returns true if the property was skipped or exempt in every run. */
export function isNeverChecked(counts: VerdictCounts): boolean {
  return Object.keys(counts).every((key) => key === 'notJudged');
}

function countChecked({ holds = 0, violated = 0 }: VerdictCounts): number {
  return holds + violated;
}

/**
 * @param hasInconclusiveRuns Without such runs, a property is inconclusive only because another
 * violation ended the run.
 */
function isPartlyChecked(counts: VerdictCounts, hasInconclusiveRuns: boolean): boolean {
  const { notJudged = 0, vacuous = 0, inconclusive = 0, cutShort = 0 } = counts;
  return (
    (notJudged > 0 && !isNeverChecked(counts)) ||
    (vacuous > 0 && countChecked(counts) > 0) ||
    (inconclusive > cutShort && hasInconclusiveRuns)
  );
}

/** `1,000 runs in 12.5 s: 43 properties, 176,609 successful operations, 7,596 faults of 15 kinds`. */
function describeExercised({ tally, elapsedMs }: CampaignResult, rows: readonly Row[]): string {
  const checked = new Set(
    rows.filter(({ counts }) => countChecked(counts) > 0).map(({ property }) => property),
  );
  const operations = sum(Object.values(tally.operations).map(({ ok }) => ok));
  const requests = sum(
    listRoutes(tally).flatMap(([, { counts }]) => counts.map(({ succeeded }) => succeeded)),
  );
  const faults = Object.values(tally.faults).flatMap(({ bit }) => (bit > 0 ? bit : []));
  const activity = [
    requests > 0
      ? formatCount(requests, 'successful request')
      : formatCount(operations, 'successful operation'),
    faults.length === 0
      ? 'no fault with an effect'
      : `${formatCount(sum(faults), 'fault')} of ${formatCount(faults.length, 'kind')}`,
  ];
  const parts = [
    formatCount(checked.size, 'property', 'properties'),
    // The tally counts neither the requests nor the faults of an experiment.
    ...(tally.experimentRuns === tally.runs ? [formatCount(tally.runs, 'experiment')] : activity),
  ];
  const seconds = (elapsedMs / 1_000).toFixed(1);
  return `${formatCount(tally.runs, 'run')} in ${seconds} s: ${parts.join(', ')}`;
}

function describeReachedGoals({ tally }: CampaignResult): string[] {
  return listGoals(tally)
    .filter(({ runs }) => runs > 0)
    .map(
      ({ scenario, goal, runs, applicableRuns }) =>
        `${scenario}: ${goal} in ${runs} of ${formatCount(applicableRuns, 'applicable run')}`,
    );
}

function describeOptionalGoals({ tally }: CampaignResult): string[] {
  if (tally.failed > 0) return [];
  return listGoals(tally)
    .filter(
      ({ runs, applicableRuns, isOptional }) =>
        isOptional === true && runs === 0 && applicableRuns > 0,
    )
    .map(({ scenario, goal }) => `${scenario}: no run had a ${goal}`);
}

/** Names the goals that the settings of every run ruled out. */
function describeInapplicableGoals({ tally }: CampaignResult): string[] {
  // A violation ends a run early, so it was not expected to reach the goals.
  if (tally.failed > 0) return [];
  const groups = Map.groupBy(listGoals(tally), ({ scenario }) => `${scenario}: `);
  return [...groups].flatMap(([prefix, counts]) => {
    const goals = [...Map.groupBy(counts, ({ goal }) => goal)]
      .filter(([, own]) => own.every(({ applicableRuns }) => applicableRuns === 0))
      .map(([goal]) => goal);
    return goals.length === 0 ? [] : `${prefix}no run could have: ${goals.join(', ')}`;
  });
}

/** Names the properties once for all the scenarios that share them: `a, b in raft, etcd; c in tcc`. */
function describeRows(
  { subjects }: CampaignResult,
  rows: readonly Row[],
  ending: string,
): string[] {
  if (rows.length === 0) return [];
  const places = [...Map.groupBy(rows, ({ property }) => property)].map(([property, own]) => ({
    property: property,
    place:
      own.length === subjects.length ? '' : ` in ${own.map(({ scenario }) => scenario).join(', ')}`,
  }));
  const groups = [...Map.groupBy(places, ({ place }) => place)].map(
    ([place, own]) => own.map(({ property }) => property).join(', ') + place,
  );
  return [`${groups.join('; ')}: ${ending}`];
}

function describeOmittedChecks(result: CampaignResult, omissions: readonly Omission[]): string[] {
  const rows = omissions
    .filter(({ kind }) => kind === 'check')
    .map(({ scenario, name }) => ({ scenario: scenario!, property: name, counts: {} }));
  return describeRows(result, rows, 'on, but this selection of runs has none that checks it');
}

function describeDormantChecks({ tally, subjects }: CampaignResult): string[] {
  return subjects.flatMap(({ document }) => {
    // Only a simulation of services has routes.
    const checks = tally.routes?.[document.name] === undefined ? [] : listDormantChecks(document);
    if (checks.length === 0 || document.experiment !== undefined) return [];
    const place = subjects.length === 1 ? '' : ` in ${document.name}`;
    return `${checks.join(', ')}${place}: to run them here, set \`checks: true\``;
  });
}

function describeUncalled({ tally, subjects }: CampaignResult): string[] {
  return subjects.flatMap(({ document: { name, skippedRoutes } }) => {
    const text = describeUncalledRoutes(skippedRoutes, tally.routes?.[name]?.counts ?? []);
    return text === null ? [] : `${subjects.length === 1 ? '' : `${name}: `}${text}`;
  });
}

function describeFailingRoutes({ tally, subjects }: CampaignResult): string[] {
  return listRoutes(tally).flatMap(([scenario, { counts }]) => {
    const routes = listUnsuccessful(counts).map(({ service, route }) => `${service} ${route}`);
    const place = subjects.length === 1 ? '' : ` in ${scenario}`;
    return routes.length === 0 ? [] : `${routes.join(', ')}${place}: never succeeded`;
  });
}

function describeExemptions(
  { tally, subjects }: CampaignResult,
  scenarios: readonly string[],
): string[] {
  const exemptions = listExemptions(tally).filter(({ scenario }) => scenarios.includes(scenario));
  const groups = Map.groupBy(exemptions, ({ scenario, reason }) => `${scenario} ${reason}`);
  return [...groups.values()].map((own) => {
    const { scenario, seed, reason } = own[0]!;
    const runs = formatCount(countRuns(tally, scenario), 'run');
    const properties = own.map((one) => `${one.property} (${one.runs} of ${runs})`);
    const place = subjects.length === 1 ? '' : ` in ${scenario}`;
    return `${properties.join(', ')}${place}: violated and excused. Seed ${seed}: ${reason}`;
  });
}

/** Returns whether only the built-in service checks ran, with no user-defined rule or model. */
function isOnlyServices(properties: readonly string[]): boolean {
  if (!properties.includes(NO_HUNG_REQUESTS)) return false;
  const known = [
    NO_EXCEPTIONS,
    COVERAGE,
    NO_HUNG_REQUESTS,
    SERVICE_RECOVERS,
    NO_DUPLICATE_SIDE_EFFECTS,
  ];
  const others = properties.filter((name) => !isCheckName(name) && !isExperimentCheck(name));
  return others.length === known.length && known.every((name) => others.includes(name));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}
