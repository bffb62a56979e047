import {
  compileDocument,
  withDocument,
  type FaultNecessity,
  type ScenarioNotes,
  type ShrinkFindings,
  type ShrunkRun,
  type Slack,
} from '../../search/index.ts';
import type { Fault } from '../../sim/index.ts';
import { formatFailureText } from './bucket-text.ts';
import { describeFault } from '../text/describe-fault.ts';
import {
  formatCount,
  wrapMessage,
  paint,
  getVerdictSign,
  visible,
  wrap,
  wrapAfterLabel,
  type Style,
} from '../text/format.ts';
import { displayName, measureWidest } from '../../util/index.ts';
import { formatFailureName } from '../text/verdict-text.ts';
import { formatFaultReport } from '../text/fault-lines.ts';
import { formatPast } from '../text/past-lines.ts';
import { formatReasons } from '../text/property-text.ts';
import { formatStory } from '../text/story-lines.ts';
import { splitExplanation, type Explanation } from '../explanation.ts';
import { formatShortDuration } from '../text/store-metrics.ts';
import { drawEvidence } from '../text/experiment-table.ts';

const WIDTH = 100;
const MAX_REASONS = 8;

/** Formats the result of `splitbrain shrink`. */
export function formatShrinkResult(
  shrunk: ShrunkRun,
  style: Style,
  story: Explanation | null,
): string[] {
  const { failure, subject, seed } = shrunk;
  const head = `${getVerdictSign(style, 'violated')} ${subject.document.name}: ${formatFailureName(failure.signature, failure.sentence)}`;
  return [
    paint(style, 'red', head) +
      paint(style, 'dim', `   seed ${seed}   trace ${shrunk.hash.slice(0, 8)}`),
    ...(story === null
      ? ['', ...formatFailureText(failure)]
      : formatExplanation(shrunk, story, style)),
    '',
    ...formatCause(shrunk, style),
    ...formatEffort(shrunk, '--'),
  ];
}

/**
 * Formats the shrunk form of a failure that `fuzz` has just printed. Only with `isVerbose` does it
 * have the faults' time ranges and the nearest passing run.
 */
export function formatShrunkFailure(
  shrunk: ShrunkRun,
  style: Style,
  story: Explanation | null,
  isVerbose: boolean,
): string[] {
  // `fuzz` has already described the experiment, which shrinking does not change.
  if (shrunk.experiment !== undefined)
    return ['', ...formatReasons(shrunk.experiment.violation, style), ''];
  const isFinished = shrunk.minimal && shrunk.explained;
  return [
    ...(story === null ? [] : formatExplanation(shrunk, story, style, 'In the shrunk run: ')),
    '',
    ...formatCause(shrunk, style, isVerbose),
    ...(isVerbose || !isFinished ? formatEffort(shrunk, '--shrink-') : []),
  ];
}

/** Formats the violation of the shrunk run, whose nodes and values may differ from the original's. */
export function formatExplanation(
  {
    failure,
    because = [],
  }: { readonly failure: { readonly sentence: string }; readonly because?: readonly string[] },
  explanation: Explanation,
  style: Style,
  prefix = '',
): string[] {
  const { story, past } = splitExplanation(explanation);
  if (past === undefined) return formatStory(story!, style);
  const sentence = prefix + failure.sentence;
  return [
    '',
    ...formatFailureText({ sentence, states: because.slice(0, MAX_REASONS) }),
    ...formatPast(past, style),
  ];
}

function formatCause(shrunk: ShrunkRun, style: Style, isVerbose = true): string[] {
  const { experiment, injected } = shrunk;
  if (experiment !== undefined)
    return [
      ...formatReasons(experiment.violation, style),
      '',
      ...wrapAfterLabel('  Experiment  ', visible(experiment.description), WIDTH),
    ];
  return [
    ...(injected === undefined
      ? []
      : [...wrapAfterLabel('  Injected    ', visible(injected), WIDTH), '']),
    ...formatShrunkRun(shrunk, isVerbose),
  ];
}

/** The flags that raise the limits of shrinking start with `flagPrefix`. */
function formatEffort(shrunk: ShrunkRun, flagPrefix: '--' | '--shrink-'): string[] {
  if (shrunk.experiment !== undefined) return [];
  const unfinished =
    shrunk.minimal && shrunk.explained
      ? ''
      : shrunk.minimal
        ? `, stopped before every fault was analysed (raise the limit with ${flagPrefix}time)`
        : shrunk.reachedMaxRuns === undefined
          ? `, stopped at the time limit (raise it with ${flagPrefix}time)`
          : ` with the analysis; shrinking hit its limit of ${shrunk.reachedMaxRuns} runs (raise ${flagPrefix}runs)`;
  return [
    '',
    `  ${formatCount(shrunk.runs, 'run')} in ${(shrunk.elapsedMs / 1_000).toFixed(1)} s${unfinished}`,
  ];
}

/**
 * Formats the shrunk run, whether each of its faults is required, and where the nearest passing run
 * diverges.
 */
export function formatShrunkRun(shrunk: ShrunkRun, isVerbose = true): string[] {
  const { before, after, subject } = shrunk;
  const sizes = (['faults', 'operations', 'clients', 'servers', 'events'] as const)
    .filter((key) => key === 'events' || key === 'faults' || before[key] !== after[key])
    .map((key) => `${key} ${before[key]} -> ${after[key]}`);
  const { faults } = compileDocument(withDocument(subject, shrunk.document));
  return formatFindings(sizes, faults, shrunk, isVerbose);
}

function formatFindings(
  sizes: readonly string[],
  schedule: readonly Fault[],
  shrunk: ShrinkFindings,
  isVerbose: boolean,
): string[] {
  const { necessity, twin, minimal, reports = [] } = shrunk;
  const lines = wrapIndented(`Smallest failing run   ${sizes.join(', ')}`, 2);
  const idWidth = measureWidest(schedule.map(({ id }) => id));
  for (const fault of schedule) {
    const report = reports.find(({ id }) => id === fault.id);
    if (report === undefined) lines.push(...wrapIndented(describeFault(fault), 4));
    else lines.push(...formatFaultReport(fault, report, idWidth, WIDTH));
    const entry = necessity.find(({ id }) => id === fault.id);
    if (entry !== undefined)
      lines.push(...listNecessity(entry, isVerbose).flatMap((text) => wrapIndented(text, 8)));
  }
  lines.push(...describeSettings(shrunk).flatMap((text) => wrapIndented(text, 4)));
  if (!minimal) lines.push('    (shrinking stopped early, so a smaller run may exist)');
  if (isVerbose && twin !== null) {
    lines.push(
      '',
      ...wrapIndented(
        `Nearest passing run (${twin.difference}): first difference at event ${twin.event}`,
        2,
      ),
      ...wrapIndented(
        `failing: ${twin.failing}${twin.source === null ? '' : `   at ${twin.source}`}`,
        4,
      ),
      ...wrapIndented(`passing: ${twin.passing}`, 4),
    );
  }
  return lines;
}

/** Says which settings changed, what is still random, and whether correct code passes. */
export function describeSettings({
  changedSettings = [],
  chance = [],
  passesWithCorrectCode,
}: ShrinkFindings): string[] {
  const format = (value: unknown): string =>
    value === undefined ? 'default' : JSON.stringify(value).replaceAll('"', '');
  const changes = changedSettings.map(
    ({ path, values }) => `${path.join('.')} ${values.map(format).join(' -> ')}`,
  );
  return [
    ...(changes.length === 0 ? [] : [visible(`Changed settings: ${changes.join('; ')}.`)]),
    ...(chance.length === 0 ? [] : [`Still drawn from the seed: ${chance.join(', ')}.`]),
    ...(passesWithCorrectCode === true ? ['The correct code passes this scenario.'] : []),
  ];
}

function wrapIndented(text: string, columns: number): string[] {
  const margin = ' '.repeat(columns);
  return wrap(text, WIDTH - columns, '  ').map((line) => margin + line);
}

const NOT_NEEDED = {
  same: 'Not required on its own: the run still fails without this fault.',
  different: 'Possibly required: without this fault the run has a different violation.',
  unknown: 'Possibly required: without this fault the run is inconclusive.',
};

/**
 * Explains whether the failure needs this fault, and the range of timings for which it still
 * occurs.
 */
export function describeNecessity(fault: FaultNecessity): string {
  return listNecessity(fault).join(' ');
}

function listNecessity(fault: FaultNecessity, withTimings = true): string[] {
  const { needed, unproven, failWith, failWithout, seedsTried, slack } = fault;
  const others =
    seedsTried === 0
      ? ''
      : ` Other seeds fail ${failWith}/${seedsTried} with it, ${failWithout}/${seedsTried} without.`;
  const need = needed
    ? `Required: the run passes without this fault.${others}`
    : NOT_NEEDED[unproven ?? 'same'];
  if (!withTimings) return [need];
  // Each range was measured with the other timings unchanged, so each gets its own sentence.
  return [need, ...slack.map((range) => `Still fails if it ${describeSlack(range)}.`)];
}

function describeSlack({ of, fromUs, toUs, passesBelowUs, passesAboveUs }: Slack): string {
  const [from, to] = [fromUs, toUs].map(formatShortDuration) as [string, string];
  const pick = (start: string, length: string): string =>
    of === 'at'
      ? `starts ${start}`
      : `${of === 'for' ? 'lasts' : 'follows its trigger by'} ${length}`;
  if (passesBelowUs === null && passesAboveUs === null)
    return pick('at any time', 'any length of time');
  if (passesAboveUs === null) return pick(`at ${from} or later`, `${from} or more`);
  if (passesBelowUs === null) return pick(`at ${to} or earlier`, `${to} or less`);
  return pick(`between ${from} and ${to}`, `between ${from} and ${to}`);
}

/** Returns the comments for the shrunk scenario file. */
export function createShrinkNotes(shrunk: ShrunkRun): ScenarioNotes {
  const { subject, seed, runName = seed, failure, before, after, twin, experiment } = shrunk;
  if (experiment !== undefined)
    return {
      head: [
        `An experiment that fails with: ${displayName(failure.signature)}`,
        ...wrapMessage(failure.sentence, WIDTH),
        `Written from ${subject.document.name} seed ${runName}.`,
      ],
    };
  return {
    head: [
      `The smallest run found that fails with: ${displayName(failure.signature)}`,
      ...wrapMessage(failure.sentence, WIDTH),
      `Shrunk from ${subject.document.name} seed ${runName}: faults ${before.faults} to ${after.faults}, operations ${before.operations} to ${after.operations},`,
      `clients ${before.clients} to ${after.clients}, servers ${before.servers} to ${after.servers}.`,
      ...describeSettings(shrunk).flatMap((text) => wrap(text, WIDTH, '  ')),
      ...(twin === null
        ? []
        : [
            `Nearest passing run: ${twin.difference}; the runs diverge at event ${twin.event}${twin.source === null ? '' : ` (${twin.source})`}.`,
          ]),
      ...(shrunk.document.faults?.some(({ mayMiss }) => mayMiss === true) === true
        ? [
            'mayMiss lets a fault have no effect, because this file only checks whether the failure still occurs.',
          ]
        : []),
    ],
    faults: new Map(shrunk.necessity.map((fault) => [fault.id, describeNecessity(fault)])),
  };
}

/** Converts the result to JSON. Seeds and hashes are strings. */
export function serializeShrinkResult(
  shrunk: ShrunkRun,
  file: string,
  story: Explanation | null = null,
): Record<string, unknown> {
  return {
    scenario: shrunk.subject.document.name,
    seed: shrunk.seed,
    signature: shrunk.failure.signature,
    kind: shrunk.failure.kind,
    place: shrunk.failure.place,
    property: shrunk.failure.property,
    sentence: shrunk.failure.sentence,
    ...splitExplanation(story),
    ...(shrunk.experiment !== undefined && {
      experiment: shrunk.experiment.experiment,
      because: drawEvidence(shrunk.experiment.violation).because,
    }),
    ...(shrunk.injected !== undefined && { injected: shrunk.injected }),
    hash: shrunk.hash,
    file,
    document: shrunk.document,
    before: shrunk.before,
    after: shrunk.after,
    changedSettings: shrunk.changedSettings,
    chance: shrunk.chance,
    passesWithCorrectCode: shrunk.passesWithCorrectCode,
    minimal: shrunk.minimal,
    explained: shrunk.explained,
    faults: shrunk.necessity,
    twin: shrunk.twin,
    runs: shrunk.runs,
    elapsedMs: Math.round(shrunk.elapsedMs),
  };
}
