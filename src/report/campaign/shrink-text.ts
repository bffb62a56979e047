import {
  compileDocument,
  withDocument,
  type FaultNecessity,
  type ScenarioNotes,
  type ShrinkFindings,
  type ShrunkRun,
  type Slack,
} from '../../search/index.ts';
import { describeFault } from '../text/describe-fault.ts';
import {
  formatCount,
  wrapMessage,
  paint,
  getTextWidth,
  getVerdictSign,
  visible,
  wrap,
  wrapAfterLabel,
  type Style,
} from '../text/format.ts';
import { measureWidest } from '../../util/index.ts';
import { formatFailureName } from '../text/verdict-text.ts';
import { formatFaultReport } from '../text/fault-lines.ts';
import { splitExplanation, type Explanation } from '../explanation.ts';
import { drawEvidence } from '../text/experiment-table.ts';
import { writeDuration, listRecordingNodes, type StoryStep } from '../../scenario/index.ts';
import { formatOperations } from '../text/operation-lines.ts';
import { createSection, type Section } from '../text/screen.ts';
import { listViolationSections } from '../text/violation-sections.ts';

const WIDTH = 100;

/** Lists the result of `splitbrain shrink`, apart from the commands. */
export function listShrinkSections(
  shrunk: ShrunkRun,
  story: Explanation | null,
  style: Style,
  isVerbose: boolean,
): Section[] {
  const { failure, subject, seed } = shrunk;
  const head = `${getVerdictSign(style, 'violated')} ${subject.document.name}: ${formatFailureName(failure.signature, failure)}`;
  const facts = `   seed ${seed}   trace ${shrunk.hash.slice(0, 8)}`;
  return [
    createSection('headline', [paint(style, 'red', head) + paint(style, 'dim', facts)]),
    ...listShrunkSections(shrunk, story, style, isVerbose, '--'),
  ];
}

/** Tells a failure from its shrunk run. The flags that raise the limits start with `flagPrefix`. */
export function listShrunkSections(
  shrunk: ShrunkRun,
  story: Explanation | null,
  style: Style,
  isVerbose: boolean,
  flagPrefix: FlagPrefix,
): Section[] {
  const { experiment, injected, failure, because = [], witness = [], alsoViolated = [] } = shrunk;
  const label = (name: string, text = ''): string[] =>
    text === '' ? [] : wrapAfterLabel(name, visible(text), getTextWidth(style));
  if (experiment !== undefined)
    return [
      createSection('cause', label('  Experiment  ', experiment.description)),
      ...listViolationSections(experiment.violation, null, style),
    ];
  const clients = listRecordingNodes(
    compileDocument(withDocument(shrunk.subject, shrunk.document)),
  );
  const violation = {
    sentence: failure.sentence,
    because,
    witness: formatOperations(witness, clients),
  };
  return [
    ...listViolationSections(violation, story, style),
    createSection(story === null ? 'cause' : 'details', label('  Injected    ', injected), ['']),
    ...listFindings(shrunk, style, isVerbose, flagPrefix, splitExplanation(story).past?.steps),
    createSection('details', [describeEffort(shrunk, flagPrefix)], ['']),
    createSection('verdicts', label('  Also violated: ', alsoViolated.join(', '))),
  ];
}

type FlagPrefix = '--' | '--shrink-';

function describeEffort(shrunk: ShrunkRun, flagPrefix: FlagPrefix): string {
  const { runs, elapsedMs, minimal, explained } = shrunk;
  const unfinished =
    minimal && !explained ? `; the analysis of the faults ${describeStop(shrunk, flagPrefix)}` : '';
  return `  ${formatCount(runs, 'run')} in ${(elapsedMs / 1_000).toFixed(1)} s${unfinished}`;
}

function describeStop({ stoppedBy, reachedMaxRuns }: ShrunkRun, flagPrefix?: FlagPrefix): string {
  if (stoppedBy === undefined) return 'stopped early';
  if (stoppedBy === 'interrupted') return 'was interrupted';
  const limit =
    stoppedBy === 'runs' && reachedMaxRuns !== undefined
      ? `of ${formatCount(reachedMaxRuns, 'run')}`
      : `on ${stoppedBy}`;
  const advice =
    flagPrefix === undefined
      ? ''
      : ` (raise ${flagPrefix}${stoppedBy === 'time' ? 'time' : 'runs'})`;
  return `hit its limit ${limit}${advice}`;
}

/** Lists the faults and settings that remain. `isVerbose` adds whether each fault is required. */
export function listFindings(
  shrunk: ShrunkRun,
  style: Style,
  isVerbose: boolean,
  flagPrefix?: FlagPrefix,
  steps: readonly Pick<StoryStep, 'faultId'>[] = [],
): Section[] {
  const { before, subject, necessity, twin: passingRun, minimal, reports = [] } = shrunk;
  const after = { ...shrunk.after, events: shrunk.after.activeEvents ?? shrunk.after.events };
  const idle = after.events < shrunk.after.events ? ' without idle time' : '';
  const width = getTextWidth(style);
  const indent = (texts: readonly string[], columns: number): string[] =>
    texts
      .flatMap((text) => wrap(text, width - columns, '  '))
      .map((line) => ' '.repeat(columns) + line);
  const sizes = (['faults', 'operations', 'clients', 'servers', 'events'] as const)
    .filter((key) => key === 'events' || key === 'faults' || before[key] !== after[key])
    .map((key) => `${key} ${before[key] === after[key] ? '' : `${before[key]} -> `}${after[key]}`);
  const { faults } = compileDocument(withDocument(subject, shrunk.document));
  const idWidth = measureWidest(faults.map(({ id }) => id));
  const items = faults.map((fault) => {
    const report = reports.find(({ id }) => id === fault.id);
    const need = necessity.filter(({ id }) => isVerbose && id === fault.id).flatMap(listNecessity);
    const lines =
      report === undefined
        ? indent([describeFault(fault)], 4)
        : formatFaultReport(fault, report, idWidth, width);
    const isStep = !isVerbose && steps.some(({ faultId }) => faultId === fault.id);
    return { lines: [...lines, ...indent(need, 8)], isStep };
  });
  const nearest =
    passingRun === null
      ? []
      : [
          ...indent(
            [
              `Nearest passing run (${passingRun.difference}): first difference at event ${passingRun.event}`,
            ],
            2,
          ),
          ...indent(
            [
              `failing: ${passingRun.failing}${passingRun.source === null ? '' : `   at ${passingRun.source}`}`,
              `passing: ${passingRun.passing}`,
            ],
            4,
          ),
        ];
  return [
    createSection(
      'faults',
      [
        { lines: indent([`Shrunk run   ${sizes.join(', ')}${idle}`], 2) },
        ...items.filter(({ isStep }) => !isStep),
      ],
      [''],
    ),
    // The steps already show these, so they give way to everything else.
    createSection(
      'notes',
      items.filter(({ isStep }) => isStep),
    ),
    createSection('settings', indent(describeRemainingSettings(shrunk), 4)),
    createSection('details', indent(describeSettings(shrunk), 4)),
    createSection(
      'verdicts',
      indent(
        minimal
          ? []
          : [
              `Shrinking ${describeStop(shrunk, flagPrefix)}, so a smaller run may exist.${shrunk.stoppedBy === 'interrupted' ? ' Replay its file to see the steps.' : ''}`,
            ],
        2,
      ),
    ),
    createSection('details', nearest, ['']),
  ];
}

/** Names the settings that the shrunk scenario still has. */
function describeRemainingSettings({ document }: ShrinkFindings): string[] {
  const settings = (['config', 'network', 'disk'] as const).flatMap((group) =>
    Object.entries(document[group] ?? {}).map(
      ([key, value]) => `${group}.${key}=${formatSetting(value)}`,
    ),
  );
  // The servers that are not healed get faults of their own.
  const { heal, left } = typeof document.liveness === 'object' ? document.liveness : {};
  for (const [key, value] of Object.entries({ heal, left }))
    if (value !== undefined) settings.push(`liveness.${key}=${formatSetting(value)}`);
  return settings.length === 0 ? [] : [visible(`Settings: ${settings.join(' ')}`)];
}

function formatSetting(value: unknown): string {
  return value === undefined ? 'default' : JSON.stringify(value).replaceAll('"', '');
}

/** Says which settings changed, what is still random, and whether correct code passes. */
export function describeSettings({
  changedSettings = [],
  chance = [],
  passesWithCorrectCode,
}: ShrinkFindings): string[] {
  const changes = changedSettings.map(
    ({ path, values }) => `${path.join('.')} ${values.map(formatSetting).join(' -> ')}`,
  );
  return [
    ...(changes.length === 0 ? [] : [visible(`Changed settings: ${changes.join('; ')}.`)]),
    ...(chance.length === 0 ? [] : [`Still drawn from the seed: ${chance.join(', ')}.`]),
    ...(passesWithCorrectCode === true ? ['The correct code passes this scenario.'] : []),
  ];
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

function listNecessity(fault: FaultNecessity): string[] {
  const { needed, unproven, failWith, failWithout, seedsTried, slack } = fault;
  const others =
    seedsTried === 0
      ? ''
      : ` Other seeds fail ${failWith}/${seedsTried} with it, ${failWithout}/${seedsTried} without.`;
  const need = needed
    ? `Required: the run passes without this fault.${others}`
    : NOT_NEEDED[unproven ?? 'same'];
  // Each range was measured with the other timings unchanged, so each gets its own sentence.
  return [need, ...slack.map(describeSlack)];
}

const TIME_VERBS = { at: 'starts at', for: 'lasts', after: 'follows its trigger by' } as const;

/** Names only the times that were tried, because the run may pass between them. */
function describeSlack({ of, fromUs, toUs, passesBelowUs, passesAboveUs }: Slack): string {
  const list = (timesUs: readonly (number | null)[]): string =>
    timesUs.flatMap((us) => (us === null ? [] : writeDuration(us))).join(' or ');
  const passing = list([passesBelowUs, passesAboveUs]);
  return `A longer run has this failure if it ${TIME_VERBS[of]} ${list([fromUs, toUs])}${passing === '' ? '' : `, but not ${passing}`}.`;
}

/** Returns the comments for the shrunk scenario file. */
export function createShrinkNotes(shrunk: ShrunkRun): ScenarioNotes {
  const { subject, seed, runName = seed, failure, before, after, twin, experiment } = shrunk;
  if (experiment !== undefined)
    return {
      head: [
        `An experiment that fails with: ${failure.signature}`,
        ...wrapMessage(failure.sentence, WIDTH),
        `Written from ${subject.document.name} seed ${runName}.`,
      ],
    };
  return {
    head: [
      `The smallest run found that fails with: ${failure.signature}`,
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
    stoppedBy: shrunk.stoppedBy,
    faults: shrunk.necessity,
    twin: shrunk.twin,
    runs: shrunk.runs,
    elapsedMs: Math.round(shrunk.elapsedMs),
  };
}
