import {
  EXPORT_FORMATS,
  findPositionRow,
  findViolationRow,
  recordRun,
  StreamingRun,
  type Exporter,
  type ExportOptions,
  type RecordedRun,
  type RowExporter,
} from '../../report/index.ts';
import { runScenario } from '../../scenario/index.ts';
import { EXIT } from '../io/exit-codes.ts';
import { openRun, type OpenedRun } from '../runs/open-run.ts';
import { BufferedOutput, isStdoutClosed, printStderr } from '../io/output.ts';
import { describeReproduction } from '../runs/reproduction.ts';
import { omitFaults } from '../runs/schedule-without.ts';
import { matchesRecording, recordVerified } from '../runs/verified-run.ts';
import { checkOutputs, writeOutput, type OutputKind } from '../../util/index.ts';

export interface ExportCommandOptions {
  readonly format: string;
  readonly out?: string;
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly event?: string;
  readonly max?: number;
  readonly graph: ExportOptions['graph'];
  readonly table: ExportOptions['table'];
  /** Faults to omit from a second run, for formats that compare two runs. */
  readonly compareWithout?: readonly string[];
}

/** The rerun differs from the recorded run. */
class RunMismatchError extends Error {}

/**
 * Implements `splitbrain export`, which reruns a run, verifies its hash and writes it in another
 * tool's format.
 */
export function exportRun(arg: string, options: ExportCommandOptions): number {
  const kind = getExportKind(options.format);
  if (!isPrinted(options)) checkOutputs([{ path: options.out!, kind }]);
  const chunks = generateChunks(openRun(arg, options.seed, options), options);
  try {
    if (isPrinted(options)) printChunks(chunks);
    else {
      const sizeBytes = writeOutput(options.out!, kind, chunks);
      printStderr(`${options.out!}: ${options.format}, ${sizeBytes} bytes`);
    }
  } catch (error) {
    if (!(error instanceof RunMismatchError)) throw error;
    printStderr('nothing was written, because the rerun differs from the recorded run');
    return EXIT.nondeterministic;
  }
  return EXIT.ok;
}

function getExportKind(format: string): OutputKind {
  const { start } = EXPORT_FORMATS[format]!;
  return { name: `an export of splitbrain in the format ${format}`, start, flag: '-o' };
}

function isPrinted({ out }: ExportCommandOptions): boolean {
  return out === undefined || out === '-';
}

function printChunks(chunks: Iterable<string>): void {
  const output = new BufferedOutput();
  for (const chunk of chunks) {
    if (isStdoutClosed()) break;
    output.text(chunk);
  }
  output.flush();
}

/** @throws RunMismatchError if the rerun differs from the recorded run. */
function generateChunks(opened: OpenedRun, options: ExportCommandOptions): Iterable<string> {
  const { write, follow } = EXPORT_FORMATS[options.format]!;
  const writeRows = follow?.(options) ?? null;
  return writeRows === null
    ? generateChunksAfterRun(opened, options, write)
    : streamChunks(opened, isPrinted(options), writeRows);
}

/**
 * Streams the output during the run. If the hash turns out to differ, the temporary file is
 * discarded.
 */
function* streamChunks(opened: OpenedRun, printed: boolean, write: RowExporter): Generator<string> {
  const { scenario, seed, schedule, hash } = opened;
  // Printed output cannot be discarded, so verify the hash first.
  const verifiesBefore = printed && hash !== null;
  if (verifiesBefore)
    assertMatchesRecording(matchesRecording(opened, runScenario(scenario, { seed, schedule })));
  const run = new StreamingRun(scenario, { seed, schedule });
  yield* write(run);
  if (!verifiesBefore) assertMatchesRecording(matchesRecording(opened, run.end()));
}

function* generateChunksAfterRun(
  opened: OpenedRun,
  options: ExportCommandOptions,
  write: Exporter,
): Generator<string> {
  const { run, verified } = recordVerified(opened);
  assertMatchesRecording(verified);
  yield* write(run, {
    max: options.max ?? null,
    graph: options.graph,
    table: options.table,
    row: options.event === undefined ? findViolationRow(run) : findPositionRow(run, options.event),
    other:
      options.compareWithout === undefined ? null : recordRunWithout(run, options.compareWithout),
    ...describeReproduction(opened, run.result),
    note: (text) => {
      printStderr(`note: ${text}`);
    },
  });
}

function assertMatchesRecording(matches: boolean): void {
  if (!matches) throw new RunMismatchError();
}

function recordRunWithout({ result }: RecordedRun, without: readonly string[]): RecordedRun {
  const { scenario, seed, schedule } = result;
  return recordRun(scenario, {
    seed,
    schedule: omitFaults(schedule, without, '--compare-without'),
  });
}
