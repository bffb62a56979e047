// Overview: The terminal text of a single run. This file assembles a failure in a fixed order: what
// went wrong (`property-text.ts`), the evidence, the injected faults (`fault-lines.ts`), and the
// command that reproduces it. `describe-row.ts` and `describe-fault.ts` describe trace rows and
// faults for all other views. This code also runs in the HTML report, so it must work in a browser.

import {
  describeInjection,
  formatMetric,
  FULLY_SIMULATED,
  getOutcome,
  getVerdictLabel,
  isFailure,
  describeWeakenings,
  hasNoSuccess,
  listWeakenings,
  isFaultFreeOutage,
  listMetricDefinitions,
  listMissedFaults,
  NO_EXCEPTIONS,
  type PropertyResult,
  type RunOutcome,
  type RunResult,
} from '../../scenario/index.ts';
import { formatCharts } from './chart-lines.ts';
import { formatEvidence, formatResponseLines } from './evidence-lines.ts';
import { formatRunRoutes } from './route-lines.ts';
import { listFaults, type Cutoff } from './fault-lines.ts';
import {
  formatCount,
  formatDuration,
  paint,
  PLAIN,
  SHORT_HASH_DIGITS,
  getTextWidth,
  getVerdictSign,
  visible,
  wrap,
  wrapAfterLabel,
  type Style,
} from './format.ts';
import { formatStoreMetrics } from './store-metrics.ts';
import { formatDeclaredProperties, formatKeyEvents } from './key-events.ts';
import { formatNotes } from './note-lines.ts';
import { formatPrimaries } from './primary-lines.ts';
import { getPrimaryTimeline } from '../trace/primary-timeline.ts';
import { describeProperty, formatPropertyBriefly } from './property-text.ts';
import { splitExplanation, type Explanation } from '../explanation.ts';
import { formatConsequences } from './consequence-lines.ts';
import { formatDataOutcome, formatImpact } from './impact-lines.ts';
import { projectPath, reproduceCommand, sharedPath, type PathFormatter } from '../reproduce.ts';
import { alignLeft, formatTable, measureWidest } from '../../util/index.ts';
import {
  formatFailureName,
  formatPropertyName,
  formatUnchecked,
  formatVerdict,
} from './verdict-text.ts';
import {
  createCommands,
  createSection,
  formatInFull,
  formatScreen,
  type Section,
} from './screen.ts';
import { listViolationSections } from './violation-sections.ts';

const WIDTH = 100;
const MIN_MEANING_WIDTH = 30;
/** The properties that passed are named if there are at most this many. */
const MAX_NAMED = 6;
/** These notes warn that a pass may prove too little, which does not matter after a failure. */
const NOTES_FOR_PASSES = ['unfinished-clients', 'only-pages', 'native-add-on'];

const OUTCOMES: Readonly<
  Record<RunOutcome, { readonly sign: string; readonly color: 'green' | 'red' | 'yellow' }>
> = {
  passed: { sign: 'holds', color: 'green' },
  failed: { sign: 'violated', color: 'red' },
  inconclusive: { sign: 'inconclusive', color: 'yellow' },
};
const NOUNS: Readonly<Record<string, string>> = {
  linearizable: 'linearizability',
  serializable: 'serializability',
};
const EXPECTED_FAILURE = { sign: 'expected failure', color: 'cyan' } as const;

/**
 * Formats a run: a headline and its evidence if it passed, or else the explanation of the failure.
 * Lines have at most 100 columns, except for the `Reproduce` line. `verbose` lists every property
 * and fault. A `story` takes the place of the main violation's own text.
 */
export function formatRun(
  result: RunResult,
  style: Style,
  verbose: boolean,
  reproduce: string = reproduceCommand(result),
  story: Explanation | null = null,
): string[] {
  const sections = listRunSections(result, style, verbose, story);
  // A demonstration is read for its figures, so it keeps them all.
  if (getOutcome(result.properties) === 'passed') return formatInFull(sections);
  return formatScreen(
    [...sections, createCommands([`  Reproduce   ${reproduce}`])],
    style,
    verbose,
  );
}

/** Like {@link formatRun}, for a file, whose reader cannot add `-v`. */
export function formatRunForFile(
  result: RunResult,
  reproduce: string,
  story: Explanation | null = null,
): string[] {
  const lines = formatInFull(listRunSections(result, PLAIN, false, story, sharedPath));
  return getOutcome(result.properties) === 'passed'
    ? lines
    : [...lines, '', `  Reproduce   ${reproduce}`];
}

/** Lists all that can be said about a run, apart from the commands. */
export function listRunSections(
  result: RunResult,
  style: Style,
  verbose: boolean,
  explanation: Explanation | null,
  formatPath: PathFormatter = projectPath,
): Section[] {
  const { properties, scenario } = result;
  const outcome = getOutcome(properties);
  const reported = selectReportedProperties(properties, outcome);
  const [main, ...others] = reported;
  const further = reported.flatMap((property) => property.further ?? []);
  const explain = (property: PropertyResult): Section[] =>
    listViolationSections(
      describeProperty(result, property),
      property === main ? explanation : null,
      style,
    );
  const headline = createSection('headline', formatHeadline(result, outcome, style, verbose));
  const planned = createSection('cause', formatPlannedRun(result, style));
  const summary = formatRunSummary(result, outcome, style, verbose);
  const violations = [
    ...(main === undefined ? [] : explain(main)),
    ...others.map((other) => {
      // An exception, or a limit or bug of splitbrain, may be the cause of the main violation.
      const isShown =
        outcome !== 'failed' ||
        scenario.declared[other.name] === 'holds' ||
        [NO_EXCEPTIONS, FULLY_SIMULATED, 'checkers-agree'].includes(other.name);
      return createSection(
        isShown ? 'evidence' : 'details',
        formatPropertyBriefly(result, other, style),
        [''],
      );
    }),
    ...further.map((one) => createSection('notes', [{ lines: formatInFull(explain(one)) }])),
  ];
  // The full tables come last, because a reader first wants to know what went wrong.
  const tables = verbose
    ? [formatMetrics(result, style, true), formatPropertyTable(properties, style)].map((lines) =>
        createSection('details', lines, ['']),
      )
    : [];
  if (outcome === 'passed') {
    const title = createSection('details', verbose ? [] : formatTitle(result, style));
    const expected = createSection('details', formatScreen(violations, style, verbose));
    return [headline, title, planned, createSection('details', summary), expected, ...tables];
  }
  const causes = splitExplanation(explanation).past?.faults;
  const faults = listFaults(result, findCutoff(result, reported), style, verbose, causes);
  const isFailed = outcome === 'failed';
  const data = isFailed
    ? formatDataOutcome(result, reported, getTextWidth(style, WIDTH), formatPath)
    : [];
  const notes = result.notes
    .filter(({ kind }) => verbose || !isFailed || !NOTES_FOR_PASSES.includes(kind))
    .map(({ message }) => ({ lines: formatNotes([message], style) }));
  return [
    headline,
    planned,
    ...violations,
    createSection('notes', isFailed ? formatDeclaredProperties(result, style, '  ') : [], ['']),
    createSection('notes', [{ lines: formatConsequences(result, getTextWidth(style, WIDTH)) }]),
    createSection(isFailed ? 'details' : 'notes', summary, ['', '  Run summary']),
    createSection('faults', faults, ['', '  Injected faults']),
    createSection('notes', notes, ['']),
    createSection('verdicts', [
      ...formatOpenVerdicts(result, reported, style),
      ...formatCutShort(result, style, '  '),
    ]),
    createSection('cause', data.length > 0 ? [{ lines: data }] : [], ['']),
    ...tables,
  ];
}

/** Formats what the run did and measured. */
function formatRunSummary(
  result: RunResult,
  outcome: RunOutcome,
  style: Style,
  verbose: boolean,
): string[] {
  const { properties, notes } = result;
  const isPass = outcome === 'passed';
  const assumed = isPass ? describeWeakenings(listWeakenings(result.scenario)) : '';
  const lines = [
    ...(assumed === '' ? [] : wrapAfterLabel('    assumed: ', assumed, getTextWidth(style, WIDTH))),
    ...(isPass
      ? [...formatEvidence(result, style), ...formatKeyEvents(result, style, verbose)]
      : formatResponseLines(result, style)),
    ...formatRunRoutes(result, style, verbose),
    ...formatPrimaries(getPrimaryTimeline(result), style),
    ...(verbose ? [] : formatUncheckedProperties(properties, style)),
    ...(isPass
      ? [
          ...formatOmittedExperiments(result, style),
          ...formatNotes(
            notes.map(({ message }) => message),
            style,
          ),
        ]
      : []),
    ...formatImpact(result, outcome !== 'failed', getTextWidth(style, WIDTH)),
    ...formatStoreMetrics(result, isPass),
    ...(verbose ? [] : formatMetrics(result, style, false)),
    ...formatCharts(result, style),
    ...(isPass ? formatCutShort(result, style, '    ') : []),
  ];
  if (verbose) return lines;
  const passed = properties.filter((one) => getVerdictLabel(one) === 'holds' && !isFailure(one));
  if (!isPass)
    return hasNoSuccess(result) ? lines : [...lines, ...formatOthersPassed(passed, style)];
  const names = properties.some(({ verdict }) => verdict === 'violated') ? '' : listNames(passed);
  return [
    ...lines,
    ...formatDeclaredProperties(result, style),
    ...(names === '' ? [] : wrapAfterLabel('    checked: ', names, getTextWidth(style, WIDTH))),
  ];
}

/** Names the violations and the undecided properties that the headline does not. */
function formatOpenVerdicts(
  result: RunResult,
  reported: readonly PropertyResult[],
  style: Style,
): string[] {
  const repeated = reported.flatMap(({ name, further = [] }) =>
    further.length === 0 ? [] : `${name} in ${formatCount(further.length, 'other place')}`,
  );
  const open =
    getOutcome(result.properties) === 'failed'
      ? result.properties.filter(
          (one) => isUndecided(one) || (one.notJudged !== undefined && one.procedure === 'none'),
        )
      : [];
  const rows = [
    ['  Also violated: ', repeated],
    ['  Excused: ', open.filter(({ excused }) => excused).map(formatPropertyName)],
    ['  Not checked: ', open.filter(({ excused }) => !excused).map(formatPropertyName)],
  ] as const;
  return rows.flatMap(([label, names]) =>
    names.length === 0 ? [] : wrapAfterLabel(label, names.join(', '), getTextWidth(style, WIDTH)),
  );
}

/**
 * Returns the properties to report, most informative first. A broken invariant can explain a
 * liveness failure, but not the reverse. A service that is down without faults can explain both.
 */
export function selectReportedProperties(
  properties: readonly PropertyResult[],
  outcome: RunOutcome,
): readonly PropertyResult[] {
  if (outcome === 'passed') return properties.filter(({ verdict }) => verdict === 'violated');
  const limit = properties.find(({ name }) => name === FULLY_SIMULATED);
  if (limit !== undefined) return [...properties.filter((property) => isFailure(property)), limit];
  const reported = properties.filter((property) => isFailure(property) || isUndecided(property));
  const rank = (property: PropertyResult): number => {
    if (!isFailure(property)) return 3;
    if (isFaultFreeOutage(property)) return -1;
    return property.name === 'liveness' ? 2 : property.event === null ? 1 : 0;
  };
  return reported.sort((a, b) => rank(a) - rank(b) || (rank(a) === 0 ? a.event! - b.event! : 0));
}

/** A check that was cut short is only counted, because another property gives the reason. */
function isUndecided({ verdict, cutShort }: PropertyResult): boolean {
  return cutShort !== true && (verdict === 'inconclusive' || verdict === 'vacuous');
}

/**
 * Formats the headline as one line that tools can match. It wraps on a terminal, and with `-v`.
 */
function formatHeadline(
  result: RunResult,
  outcome: RunOutcome,
  style: Style,
  verbose: boolean,
): string[] {
  const width = getTextWidth(style, WIDTH);
  const isExpectedFailure =
    outcome === 'passed' && result.properties.some(({ verdict }) => verdict === 'violated');
  const { sign, color } = isExpectedFailure ? EXPECTED_FAILURE : OUTCOMES[outcome];
  const separator = style.ascii ? '>' : '›';
  const title = `${getVerdictSign(style, sign)} ${result.scenario.name} ${separator} ${describeOutcome(result, outcome)}`;
  const trace = `trace ${result.hash.slice(0, SHORT_HASH_DIGITS)}`;
  const facts = [`seed ${visible(result.seed)}`, `${formatDuration(result.virtualUs)} virtual`];
  const line = (all: readonly string[]): string => [title, ...all].join('   ');
  const long = [...facts, `${result.events} ${result.events === 1 ? 'event' : 'events'}`, trace];
  const chosen = line(long).length <= width ? long : [...facts, trace];
  if ((style.width === undefined && !verbose) || line(chosen).length <= width)
    return [`${paint(style, color, title)}   ${paint(style, 'dim', chosen.join('   '))}`];
  return [
    ...wrap(title, width, '    ').map((part) => paint(style, color, part)),
    ...wrap(chosen.join('   '), width - 4, '').map((part) => `    ${paint(style, 'dim', part)}`),
  ];
}

/** Formats the title, which says what the lines below it show. It defaults to the name. */
function formatTitle({ scenario: { name, title } }: RunResult, style: Style): string[] {
  if (title === name || title === '') return [];
  return wrap(visible(title), getTextWidth(style, WIDTH) - 2, '').map(
    (line) => `  ${paint(style, 'bold', line)}`,
  );
}

function describeOutcome({ properties, unsupported }: RunResult, outcome: RunOutcome): string {
  if (outcome === 'failed')
    return selectReportedProperties(properties, outcome)
      .filter((property) => isFailure(property))
      .map((one) =>
        one.declared === 'holds'
          ? formatFailureName(one.checked ?? one.name, one)
          : `${one.name} passed unexpectedly`,
      )
      .join(', ');
  if (unsupported.length > 0)
    return `not simulated: ${unsupported.map(({ feature }) => visible(feature)).join(', ')}`;
  if (outcome === 'inconclusive')
    return properties
      .filter(isUndecided)
      .map(({ name, verdict }) => `${name} ${formatVerdict(verdict)}`)
      .join(', ');
  const violated = properties.filter(({ verdict }) => verdict === 'violated');
  return violated.length === 0
    ? formatPassedCount(properties)
    : `expected failure: ${violated.map(formatPropertyName).join(', ')} violated`;
}

function formatPassedCount(properties: readonly PropertyResult[]): string {
  const count = properties.filter((property) => getVerdictLabel(property) === 'holds').length;
  const excused = properties.filter((property) => property.excused).length;
  if (excused > 0)
    return `${formatCount(excused, 'property', 'properties')} excused, ${count} passed`;
  return count === 1 ? '1 property passed' : `all ${count} properties passed`;
}

function listNames(properties: readonly PropertyResult[]): string {
  if (properties.length > MAX_NAMED) return '';
  return properties.map(formatPropertyName).join(', ');
}

function formatCutShort(
  { properties, world, scenario }: RunResult,
  style: Style,
  margin: string,
): string[] {
  const open = properties.filter(({ cutShort }) => cutShort);
  if (open.length === 0) return [];
  const count = formatCount(open.length, 'property was', 'properties were');
  const names = listNames(open);
  const isAvoidable = world.isStoppedByViolation && world.obstacle === null;
  // Only `simTest()` has no event limit, and it has no command line.
  const setting =
    scenario.maxEvents === Infinity
      ? '`runToEnd: true`'
      : '`--set runToEnd=true`, without `--expect`,';
  const text = isAvoidable
    ? `${count} cut short when the run stopped: ${setting} decides ${open.length === 1 ? 'it' : 'them'}`
    : `${count} cut short${names === '' ? '' : ` (${names})`}: ${open[0]!.sentence}`;
  return wrap(text, getTextWidth(style, WIDTH) - 4, '  ').map((line) => margin + line);
}

function formatOthersPassed(passed: readonly PropertyResult[], style: Style): string[] {
  if (passed.length === 0) return [];
  const count = formatCount(passed.length, 'other property', 'other properties');
  const names = listNames(passed);
  const text = `${count} passed${names === '' ? '' : `: ${names}`}`;
  return wrap(text, getTextWidth(style, WIDTH) - 4, '  ').map((line) => `    ${line}`);
}

/**
 * Lists the properties that this run was exempt from. They do not fail it, but the user should
 * know.
 */
function formatUncheckedProperties(properties: readonly PropertyResult[], style: Style): string[] {
  return properties.flatMap(({ name, notJudged, procedure, excused }) =>
    notJudged === undefined || procedure !== 'none'
      ? []
      : wrap(
          `${NOUNS[name] ?? name} ${formatUnchecked({ procedure, excused })}: ${notJudged}`,
          getTextWidth(style, WIDTH) - 4,
          '',
        ).map((line) => `    ${line}`),
  );
}

function formatOmittedExperiments({ scenario, experiment }: RunResult, style: Style): string[] {
  if (scenario.experimentChecks === undefined || experiment !== undefined) return [];
  const text = `${scenario.experimentChecks.join(' and ')} not checked: only \`splitbrain fuzz\` runs experiments`;
  return wrap(text, getTextWidth(style, WIDTH) - 4, '').map((line) => `    ${line}`);
}

/** Returns the point at which the last of the violations was observed, as far as it is known. */
function findCutoff({ history }: RunResult, reported: readonly PropertyResult[]): Cutoff {
  const failures = reported.filter((property) => isFailure(property));
  const ends = (failures[0]?.operations ?? []).map(
    (index) => history.operation(index).completeTimeUs,
  );
  const events = failures.map(({ event }) => event ?? Infinity);
  return {
    timeUs: ends.length === 0 || ends.some(Number.isNaN) ? Infinity : Math.max(...ends),
    event: events.length === 0 ? Infinity : Math.max(...events),
  };
}

/** Formats the metrics that the scenario requires, with their meaning, and the others if `all` is set. */
function formatMetrics({ figures, scenario }: RunResult, style: Style, all: boolean): string[] {
  const required = Object.keys(scenario.required.figures);
  const shown = figures.filter(({ name }) => all || required.includes(name));
  const rows = shown.map((metric) => [metric.name, formatMetric(metric)]);
  const lines = formatTable(rows, { indent: 4 });
  const { subject, servers, workload } = scenario;
  const definitions = listMetricDefinitions(subject, servers, workload?.keyNames).filter(
    ({ name }) => required.includes(name),
  );
  const [labelWidth, width] = [measureWidest(lines) + 2, getTextWidth(style, WIDTH)];
  if (width - labelWidth < MIN_MEANING_WIDTH) return lines;
  return shown.flatMap(({ name }, index) => {
    const meaning = definitions.find((one) => one.name === name)?.sentence ?? '';
    return wrapAfterLabel(alignLeft(lines[index]!, labelWidth), visible(meaning), width);
  });
}

/**
 * Lists every property with its verdict. On a terminal, those that simply passed are arranged in
 * columns.
 */
function formatPropertyTable(properties: readonly PropertyResult[], style: Style): string[] {
  const width = getTextWidth(style);
  const nameWidth = measureWidest(properties.map(formatPropertyName));
  const cells: string[] = [];
  const detailed: string[] = [];
  for (const property of properties) {
    const { verdict, declared, sentence, notJudged } = property;
    const status = getVerdictLabel(property);
    const isExpected = declared === 'violated' && verdict === 'violated';
    const sign = getVerdictSign(style, isExpected ? 'expected failure' : status);
    const label =
      notJudged === undefined
        ? formatVerdict(verdict, property.cutShort)
        : formatUnchecked(property);
    const head = `    ${sign} ${alignLeft(formatPropertyName(property), nameWidth)}  ${label}`;
    const text = notJudged ?? (verdict === 'holds' ? sentence : '');
    const note = declared !== 'violated' ? '' : isExpected ? ' (expected)' : ' (expected to fail)';
    if (
      style.width !== undefined &&
      text === '' &&
      (status === 'holds' || (property.cutShort && note === ''))
    )
      cells.push(head);
    else
      detailed.push(
        ...wrapAfterLabel(`${head}${note}${text === '' ? '' : ': '}`, text, width).map((line) =>
          line.trimEnd(),
        ),
      );
  }
  return [...detailed, ...arrangeInColumns(cells, width)];
}

/** Arranges cells in columns, in row-major order. */
function arrangeInColumns(cells: readonly string[], width: number): string[] {
  const cellWidth = measureWidest(cells);
  const columns = Math.max(1, Math.floor(width / cellWidth));
  const lines: string[] = [];
  for (let at = 0; at < cells.length; at += columns)
    lines.push(
      cells
        .slice(at, at + columns)
        .map((cell) => alignLeft(cell, cellWidth))
        .join('')
        .trimEnd(),
    );
  return lines;
}

/** Describes what a planned run injected, and what it could not. Returns no lines for another run. */
function formatPlannedRun(result: RunResult, style: Style): string[] {
  const { faults = [], descriptions = [] } = result.plannedRun ?? {};
  const missed = listMissedFaults(result);
  const rows = [
    ['    experiment: ', result.experiment?.description],
    ['    injected: ', describeInjection(result)],
    ['    not reached: ', descriptions.find((_, index) => missed.includes(faults[index]!.id))],
  ] as const;
  return rows.flatMap(([label, text]) =>
    text == null ? [] : wrapAfterLabel(label, visible(text), getTextWidth(style, WIDTH)),
  );
}
