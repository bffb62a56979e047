// Overview: Assembles the data of each kind of HTML report: a run, a campaign, a comparison or a
// history.

import { join } from 'node:path';

import {
  isWritable,
  outputPath,
  addCause,
  collectExperiment,
  collectRun,
  findStory,
  formatCommand,
  formatReplayCommand,
  formatSharedScenarioArgument,
  MAX_PAST_EVENTS,
  MAX_PLAYGROUND_EVENTS,
  RunProbe,
  shareDocument,
  sharedPath,
  type SharedScenario,
  SourceLocationRecorder,
  type LiveData,
  type Mismatch,
  type ReportData,
  type RowLocations,
  type RunData,
  type RunSelector,
} from '../../report/index.ts';
import {
  getOutcome,
  runScenario,
  type RunResult,
  type World,
  findStoryteller,
} from '../../scenario/index.ts';
import { readSubject } from '../../search/index.ts';
import { firstDivergence } from '../../sim/index.ts';
import { explainHashMismatch } from '../runs/hash-mismatch.ts';
import { openRun, type OpenedRun } from '../runs/open-run.ts';
import { selectRun } from '../runs/select-run.ts';
import { findLinkedRun, preferShrunkRun } from '../runs/shrunk-runs.ts';
import { listOverrides, runsInBrowser, toPlaygroundDocument } from './playground-run.ts';
import { shrinkSchedule } from './shrunk-schedule.ts';

const NOT_LIVE =
  'warning: --live embeds only the built-in protocols, so this report cannot rerun your code.';

/** The contents of a report, before rendering. */
export interface ReportParts {
  readonly data: Partial<ReportData> & Pick<ReportData, 'title' | 'runs'>;
  /** The default output path. */
  readonly file: string;
  readonly nondeterministic: boolean;
  /** The output of `--json`. */
  readonly json?: string;
  /** Messages to print on stderr. */
  readonly warnings: readonly string[];
}

export interface TracedRun {
  readonly opened: OpenedRun;
  readonly result: RunResult;
  readonly data: RunData;
}

/** Reruns with a full trace and collects the data for a report. */
export function traceRun(opened: OpenedRun, extra: ExtraDetails = {}): TracedRun {
  const places = new SourceLocationRecorder();
  const probed = probeRun(opened, new RunProbe(), places.attach);
  return collectReportData(probed, places.found(), extra);
}

interface ExtraDetails {
  /** The violated property that the story is about, if not the one that is reported first. */
  readonly property?: string;
  readonly reproduce?: string;
  readonly shrinkCommand?: string;
  /** The arguments that name the run, if its scenario was not opened from them. */
  readonly selector?: RunSelector;
  readonly mismatch?: Mismatch;
}

interface ProbedRun {
  readonly opened: OpenedRun;
  readonly result: RunResult;
  readonly probe: RunProbe;
}

function probeRun(opened: OpenedRun, probe: RunProbe, prepare?: (world: World) => void): ProbedRun {
  const result = runScenario(opened.scenario, {
    seed: opened.seed,
    schedule: opened.schedule,
    trace: 'full',
    prepare: (world) => {
      probe.attach(world);
      findStoryteller(world.scenario)?.prepare(world);
      prepare?.(world);
    },
  });
  return { opened, result, probe };
}

function collectReportData(
  { opened, result, probe }: ProbedRun,
  places: RowLocations,
  extra: ExtraDetails,
): TracedRun {
  const failed =
    getOutcome(result.properties) !== 'inconclusive' &&
    result.properties.some(({ verdict }) => verdict === 'violated');
  const data = collectRun(result, probe, {
    reproduce: formatReplayCommand(extra.selector ?? selectRun(opened, sharedPath), result.hash),
    places,
    story: extra.mismatch === undefined ? findStory(result, extra.property) : null,
    experiment: extra.mismatch === undefined ? collectExperiment(result) : null,
    shrinkCommand: failed ? shrinkCommand(opened) : '',
    ...extra,
  });
  const overrides = listOverrides(opened);
  const run = overrides.length === 0 ? data : { ...data, head: { ...data.head, overrides } };
  // The simulator triples the size of a report, so only an unexpected failure gets it unasked.
  return {
    opened,
    result,
    data: run.head.outcome === 'failed' ? withPlayground(run, opened) : run,
  };
}

function withPlayground(data: RunData, opened: OpenedRun): RunData {
  if (!runsInBrowser(opened) || data.head.events >= MAX_PLAYGROUND_EVENTS) return data;
  return { ...data, head: { ...data.head, playground: toPlaygroundDocument(opened) } };
}

/** The result of the cheap run without a trace, which comes before the traced one. */
interface Preview {
  readonly hash: string;
  readonly places: RowLocations;
  readonly hasSteps: boolean;
}

function previewRun({ scenario, seed, schedule }: OpenedRun): Preview {
  const places = new SourceLocationRecorder();
  const { hash, events, properties } = runScenario(scenario, {
    seed,
    schedule,
    prepare: places.attach,
  });
  const isViolated = properties.some(({ verdict }) => verdict === 'violated');
  return { hash, places: places.found(), hasSteps: isViolated && events <= MAX_PAST_EVENTS };
}

/**
 * Makes the run that verifies the hash first, because it shows whether the traced run needs steps.
 * The user's code may differ in its first run only, so there that one must be traced.
 */
function traceAfterPreview(opened: OpenedRun): readonly [TracedRun, secondHash: string] {
  const { hash, places, hasSteps } = previewRun(opened);
  const probed = probeRun(opened, new RunProbe({ recordsSteps: hasSteps }));
  return [collectReportData(probed, places, {}), hash];
}

export async function buildRunReport(arg: string, options: ReportOptions): Promise<ReportParts> {
  const named = openRun(arg, options.seed, options);
  const opened = options.shrink === true ? named : preferShrunkRun(named, options);
  const [first, secondHash] =
    opened.scenario.subject.isBuiltIn && needsSecondRun(opened)
      ? traceAfterPreview(opened)
      : ([traceRun(opened), null] as const);
  const shrunk = options.shrink === true ? await shrinkSchedule(opened) : null;
  const difference = findDifference(first, secondHash);
  const reported =
    difference === null ? first : traceRun(opened, { mismatch: difference.mismatch });
  // Finding the cause relies on reruns, which prove nothing if the run is non-deterministic.
  const { head } = difference === null ? addCause(reported.data, reported.result) : reported.data;
  const shared = shareShrunkScenario(opened, first.result.hash);
  const data = {
    ...reported.data,
    head: { ...head, schedule: { ...head.schedule, shrunk, ...(shared && { shared }) } },
  };
  const { scenario, seed, folder } = named;
  // The recorded run can no longer be drawn, so its report must not be replaced.
  const suffix = difference !== null && opened.hash !== null ? '-rerun' : '';
  const isLive = options.live === true && runsInBrowser(opened);
  return {
    data: {
      title: `${scenario.name}, seed ${seed} - splitbrain`,
      runs: [isLive ? withPlayground(data, opened) : data, ...(difference?.others ?? [])],
      divergence: difference?.divergence ?? null,
      live: isLive ? createLiveData(opened) : null,
    },
    file:
      folder === null || !isWritable(folder)
        ? outputPath(
            'reports',
            `${toSafeFileName(scenario.name)}-${toSafeFileName(seed)}${options.live === true ? '-live' : ''}${suffix}.html`,
          )
        : join(folder, `report${suffix}.html`),
    nondeterministic: difference !== null,
    warnings: [
      ...(difference === null ? [] : [difference.mismatch.text]),
      ...(options.live === true && !isLive ? [NOT_LIVE] : []),
    ],
  };
}

/** Returns the scenario of a run that is the result of shrinking, which names its `origin`. */
function shareShrunkScenario(opened: OpenedRun, hash: string): SharedScenario | null {
  const { scenario, scenarioText, seed, keptOnlyIn } =
    findLinkedRun(opened, hash)?.opened ?? opened;
  const { document } = readSubject(scenarioText, scenario.file ?? scenario.name);
  // The folder of a test has no scenario file, and any other folder was edited.
  const isEdited = keptOnlyIn !== null && opened.hash === null;
  if (document.origin === undefined || isEdited || seed !== scenario.defaultSeed) return null;
  return shareDocument(document);
}

/** A run without a recorded hash is verified by running it twice. */
function needsSecondRun({ hash, keptOnlyIn }: OpenedRun): boolean {
  return hash === null && keptOnlyIn === null;
}

interface Difference {
  readonly mismatch: Mismatch;
  readonly divergence: ReportData['divergence'];
  readonly others: readonly RunData[];
}

/**
 * Returns null if the hash equals the recorded one, or that of a second run. `known` is the second
 * run's hash, if it has already run.
 */
function findDifference({ opened, result }: TracedRun, known: string | null): Difference | null {
  if (opened.hash !== null) {
    if (opened.hash === result.hash) return null;
    return { mismatch: explainHashMismatch(opened, result), divergence: null, others: [] };
  }
  if (!needsSecondRun(opened)) return null;
  const { seed, schedule, scenario } = opened;
  const secondHash = known ?? runScenario(scenario, { seed, schedule }).hash;
  if (secondHash === result.hash) return null;
  const again = traceRun(opened);
  const found = firstDivergence(result.trace, again.result.trace);
  const location = found === null ? '' : `, first at event ${found.event}`;
  const text = `! NON-DETERMINISTIC  run 1 and run 2 of the same seed differ${location}: ${result.hash} and ${secondHash}.`;
  return {
    mismatch: { kind: 'nondeterministic', text },
    divergence: found === null ? null : findDivergenceData(result, again.result, [text]),
    others: [again.data],
  };
}

/** Finds where two traced runs diverge, in the form that the HTML page uses. */
export function findDivergenceData(
  left: RunResult,
  right: RunResult,
  text: readonly string[],
): NonNullable<ReportData['divergence']> {
  const found = firstDivergence(left.trace, right.trace);
  if (found === null) return { event: null, rows: [-1, -1], text };
  const { event, row } = found;
  return {
    event,
    rows: [found.left === null ? -1 : row, found.right === null ? -1 : row],
    text,
  };
}

function shrinkCommand(opened: OpenedRun): string {
  return formatCommand('report', selectRun(opened, sharedPath), { shrink: true });
}

function createLiveData(opened: OpenedRun): LiveData {
  const { scenario, scenarioText, seed, schedule } = opened;
  const run = selectRun(opened, sharedPath);
  return {
    run,
    overrides: listOverrides(opened),
    scenarioText,
    scenarioFile: formatSharedScenarioArgument(scenario.name, scenario.file),
    scenarioWord: formatSharedScenarioArgument(scenario.name, scenario.file),
    seed,
    scheduleText: schedule === null ? null : JSON.stringify(schedule),
  };
}

function toSafeFileName(text: string): string {
  return text.replaceAll(/[^\w.-]/g, '_').slice(0, 60);
}

export interface ReportOptions {
  readonly swarm?: boolean;
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly out?: string;
  readonly live?: boolean;
  readonly original?: boolean;
  readonly shrink?: boolean;
  readonly open?: boolean;
}
