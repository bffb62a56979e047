import { join } from 'node:path';

import {
  protocolOption,
  sharedPath,
  sharedReproduceCommand,
  sharedScenarioWord,
} from '../../report/reproduce.ts';
import { shellWord } from '../../report/reproduce-words.ts';
import { addCause } from '../../report/html/cause-data.ts';
import { collectRun } from '../../report/html/collect-run.ts';
import type { LiveData, ReportData, RunData } from '../../report/html/report-data.ts';
import { RunProbe } from '../../report/html/run-probe.ts';
import { SourcePlaces, type RowPlaces } from '../../report/html/source-places.ts';
import { runScenario } from '../../scenario/run/run.ts';
import { outcomeOf, type RunResult } from '../../scenario/run/run-result.ts';
import type { World } from '../../scenario/run/world.ts';
import { firstDivergence } from '../../sim/engine/divergence.ts';
import { Background } from '../background/background.ts';
import { notRecordedText } from '../runs/not-recorded.ts';
import { openRun, type OpenedRun } from '../runs/open-run.ts';
import type { ReportOptions } from '../commands/report.ts';
import { shrunkSchedule } from './shrunk-schedule.ts';

/** Simulated duration from which a second thread is worth its startup time. */
const THREAD_FROM_US = 100_000_000;

/** The contents of a report, before rendering. */
export interface ReportParts {
  readonly data: Partial<ReportData> & Pick<ReportData, 'title' | 'runs'>;
  /** The default output path. */
  readonly file: string;
  readonly nondeterministic: boolean;
  /** Messages to print on stderr. */
  readonly warnings: readonly string[];
}

export interface TracedRun {
  readonly opened: OpenedRun;
  readonly result: RunResult;
  readonly data: RunData;
}

/** Reruns with a full trace and collects the data for a report. */
export function traceRun(opened: OpenedRun, more: MoreToSay = {}): TracedRun {
  const places = new SourcePlaces();
  const watched = watchRun(opened, places.attach);
  return collected(watched, places.found(), more);
}

interface MoreToSay {
  readonly nondeterminism?: readonly string[];
}

interface WatchedRun {
  readonly opened: OpenedRun;
  readonly result: RunResult;
  readonly probe: RunProbe;
}

function watchRun(
  opened: OpenedRun,
  prepare: (world: World) => void = () => undefined,
): WatchedRun {
  const probe = new RunProbe();
  const result = runScenario(opened.scenario, {
    seed: opened.seed,
    schedule: opened.schedule,
    trace: 'full',
    prepare: (world) => {
      probe.attach(world);
      prepare(world);
    },
  });
  return { opened, result, probe };
}

function collected(
  { opened, result, probe }: WatchedRun,
  places: RowPlaces,
  more: MoreToSay,
): TracedRun {
  const failed =
    outcomeOf(result.properties) !== 'inconclusive' &&
    result.properties.some(({ verdict }) => verdict === 'violated');
  const data = collectRun(result, probe, {
    reproduce: reproduceLine(opened, result),
    places,
    shrinkCommand: failed ? shrinkCommand(opened) : '',
    ...more,
  });
  return { opened, result, data };
}

/**
 * Traces a long run while a worker repeats it. The worker also collects the source locations, which
 * takes as long as a run.
 */
async function traceTwice(opened: OpenedRun): Promise<readonly [TracedRun, secondHash: string]> {
  const { scenario, scenarioText, seed } = opened;
  const background = new Background(new AbortController().signal);
  try {
    const repeating = background.run(
      'repeat',
      { scenarioText, file: scenario.file ?? scenario.name, seed },
      { timeMs: null },
    );
    // Avoids an unhandled rejection if the run in this thread throws before the `await`.
    repeating.catch(() => undefined);
    const watched = watchRun(opened);
    const end = await repeating;
    if (end.ended !== 'done') throw new Error('the second run was aborted');
    const { hash, places } = end.value;
    return [collected(watched, places, {}), hash];
  } finally {
    await background.close();
  }
}

export async function runReport(arg: string, options: ReportOptions): Promise<ReportParts> {
  const opened = openRun(arg, options.seed, options);
  const isLong = opened.scenario.durationUs >= THREAD_FROM_US;
  const [first, secondHash] =
    isLong && needsSecondRun(opened)
      ? await traceTwice(opened)
      : ([traceRun(opened), null] as const);
  const shrunk = options.shrink === true ? await shrunkSchedule(opened) : null;
  const difference = differenceOf(first, secondHash);
  const told = difference === null ? first : traceRun(opened, { nondeterminism: difference.text });
  // Finding the cause relies on reruns, which prove nothing if the run is non-deterministic.
  const { head } = difference === null ? addCause(told.data, told.result) : told.data;
  const data = { ...told.data, head: { ...head, schedule: { ...head.schedule, shrunk } } };
  const { scenario, seed } = opened;
  return {
    data: {
      title: `${scenario.name}, seed ${seed} - splitbrain`,
      runs: [data, ...(difference?.others ?? [])],
      divergence: difference?.divergence ?? null,
      live: options.live === true ? liveData(opened) : null,
    },
    file:
      opened.folder === null
        ? join(
            '.splitbrain',
            'reports',
            `${fileWord(scenario.name)}-${fileWord(seed)}${options.live === true ? '-live' : ''}.html`,
          )
        : join(opened.folder, 'report.html'),
    nondeterministic: difference !== null,
    warnings: difference?.text ?? [],
  };
}

/** A run without a recorded hash is verified by running it twice. */
function needsSecondRun({ hash, keptOnlyIn }: OpenedRun): boolean {
  return hash === null && keptOnlyIn === null;
}

interface Difference {
  readonly text: readonly string[];
  readonly divergence: ReportData['divergence'];
  readonly others: readonly RunData[];
}

/**
 * Returns null if the hash equals the recorded one, or that of a second run. `known` is the second
 * run's hash, if it has already run.
 */
function differenceOf({ opened, result }: TracedRun, known: string | null): Difference | null {
  if (opened.hash !== null) {
    if (opened.hash === result.hash) return null;
    return {
      text: [notRecordedText(opened, result)],
      divergence: null,
      others: [],
    };
  }
  if (!needsSecondRun(opened)) return null;
  const { seed, schedule, scenario } = opened;
  const secondHash = known ?? runScenario(scenario, { seed, schedule }).hash;
  if (secondHash === result.hash) return null;
  const again = traceRun(opened);
  const found = firstDivergence(result.trace, again.result.trace);
  const place = found === null ? '' : `, first at event ${found.event}`;
  const text = [
    `! NON-DETERMINISTIC  run 1 and run 2 of the same seed differ${place}: ${result.hash} and ${secondHash}.`,
  ];
  return {
    text,
    divergence: found === null ? null : divergenceData(result, again.result, text),
    others: [again.data],
  };
}

/** Finds where two traced runs diverge, in the form that the HTML page uses. */
export function divergenceData(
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

function reproduceLine({ keptOnlyIn }: OpenedRun, result: RunResult): string {
  return keptOnlyIn === null
    ? sharedReproduceCommand(result)
    : `npx splitbrain replay ${shellWord(sharedPath(keptOnlyIn))}`;
}

function shrinkCommand({ folder, scenario, seed }: OpenedRun): string {
  const what =
    folder === null
      ? `${shellWord(sharedScenarioWord(scenario.name, scenario.file))} --seed ${shellWord(seed)}` +
        protocolOption(scenario.protocol.name, scenario.file, sharedPath)
      : shellWord(sharedPath(folder));
  return `npx splitbrain report ${what} --shrink`;
}

function liveData({ scenario, scenarioText, seed, schedule }: OpenedRun): LiveData {
  return {
    scenarioText,
    scenarioFile: sharedScenarioWord(scenario.name, scenario.file),
    scenarioWord: sharedScenarioWord(scenario.name, scenario.file),
    seed,
    scheduleText: schedule === null ? null : JSON.stringify(schedule),
  };
}

function fileWord(text: string): string {
  return text.replaceAll(/[^\w.-]/g, '_').slice(0, 60);
}
