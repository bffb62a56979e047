import {
  describeRow,
  isOurs,
  diffMetrics,
  diffRuns,
  formatDiff,
  formatNumber,
  recordRun,
  summarizeDiff,
  type RecordedRun,
  type RowPair,
  type RunDiff,
} from '../../report/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { openRun } from '../runs/open-run.ts';
import { print, printLines, printStderr, getStdoutStyle, getStdoutWidth } from '../io/output.ts';
import { omitFaults } from '../runs/schedule-without.ts';
import { findShrunkRun, preferShrunkRun } from '../runs/shrunk-runs.ts';
import { recordVerified } from '../runs/verified-run.ts';

export interface DiffCommandOptions {
  readonly seed?: string;
  readonly otherSeed?: string;
  readonly original?: boolean;
  readonly without?: readonly string[];
  /** Scenario keys to override in the second run. */
  readonly set?: readonly string[];
  readonly lines: number;
  readonly width?: number;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/** Width of the two-column output when stdout is not a terminal. */
const PIPED_WIDTH = 200;

/**
 * Implements `splitbrain diff`. The exit code is 0 if the runs are identical and 3 if they differ.
 */
export function diff(
  arg: string,
  otherArg: string | undefined,
  options: DiffCommandOptions,
): number {
  const named = openRun(arg, options.seed);
  // The other forms compare with a run that was not shrunk, which would differ from its start.
  const isOfFailure = options.without !== undefined && otherArg === undefined;
  const { run: a, verified } = recordVerified(
    isOfFailure ? preferShrunkRun(named, options) : named,
  );
  const shrunk =
    isOfFailure || options.original === true ? null : findShrunkRun(named, a.result.hash);
  if (shrunk !== null)
    printStderr(`note: comparing the run as it was found. Its shrunk run is ${shrunk.file}.`);
  const other = recordOtherRun({ arg, run: a }, otherArg, options);
  const differences = diffRuns(a, other.run);
  if (options.json === true) print(JSON.stringify(diffToJson(a, other.run, differences), null, 2));
  else if (differences === null)
    print(`identical: both have trace ${a.result.hash}, ${formatNumber(a.result.events)} events`);
  else {
    const width = getStdoutWidth(options.width);
    const textOptions = {
      style: getStdoutStyle(options),
      width: width === Infinity ? PIPED_WIDTH : width,
      lines: options.lines,
    };
    printLines(formatDiff(a, other.run, differences, textOptions));
  }
  const same = differences === null && verified && other.verified;
  return same ? EXIT.ok : EXIT.nondeterministic;
}

function recordOtherRun(
  { arg, run: a }: { readonly arg: string; readonly run: RecordedRun },
  otherArg: string | undefined,
  options: DiffCommandOptions,
): { readonly run: RecordedRun; readonly verified: boolean } {
  const { without, otherSeed, set } = options;
  if (without !== undefined && set !== undefined)
    throw new CommandError('--set and --without cannot be combined: use one at a time');
  if (otherArg !== undefined) {
    if (without !== undefined)
      throw new CommandError(
        '--without needs exactly one run, which it compares with a copy that omits those faults',
      );
    if (set !== undefined)
      throw new CommandError(
        '--set needs exactly one run, which it compares with a copy that has the override',
      );
    return recordVerified(openRun(otherArg, otherSeed));
  }
  if (set !== undefined) return recordVerified(openRun(arg, otherSeed ?? a.result.seed, { set }));
  if (without === undefined && otherSeed === undefined)
    throw new CommandError(
      'nothing to compare with: name a second run, or pass --without, --set or --other-seed',
    );
  const { scenario, seed, schedule } = a.result;
  // Another seed generates its own faults, unless --without fixes the schedule.
  const remaining = without === undefined ? null : omitFaults(schedule, without, '--without');
  const run = recordRun(scenario, {
    seed: otherSeed ?? seed,
    schedule: remaining,
  });
  return { run, verified: true };
}

function diffToJson(a: RecordedRun, b: RecordedRun, diff: RunDiff | null): unknown {
  const run = ({ result }: RecordedRun): unknown => ({
    scenario: result.scenario.name,
    seed: result.seed,
    hash: result.hash,
    events: result.events,
  });
  if (diff === null) return { identical: true, a: run(a), b: run(b) };
  const pairToJson = ({ a: rowA, b: rowB }: RowPair): unknown => ({
    a: rowToJson(a, rowA),
    b: rowToJson(b, rowB),
  });
  return {
    identical: false,
    summary: summarizeDiff(a.result, b.result),
    a: run(a),
    b: run(b),
    equalEvents: diff.equalEvents,
    first: pairToJson(diff.first),
    firstActing: diff.firstActing === null ? null : pairToJson(diff.firstActing),
    schedule: { onlyA: diff.scheduleOnlyA, onlyB: diff.scheduleOnlyB },
    verdicts: diff.verdicts,
    figures: diffMetrics(a.result.figures, b.result.figures),
    operations: diff.operations,
    stretches: diff.stretches,
  };
}

function rowToJson({ result, names }: RecordedRun, index: number): unknown {
  if (index < 0) return null;
  const row = result.trace.row(index);
  const what = describeRow(row, names, { namesNodes: isOurs(result.scenario) }).trim();
  return { row: index, event: row.event, timeUs: row.timeUs, what };
}
