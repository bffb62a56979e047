import { EXPORT_FORMATS } from '../../report/export/formats.ts';
import type { Exporter, ExportOptions, RowExporter } from '../../report/export/exporter.ts';
import { FollowedRun } from '../../report/trace/followed-run.ts';
import { rowOfPlace } from '../../report/trace/place.ts';
import { recordRun, type RecordedRun } from '../../report/trace/recorded-run.ts';
import { violationRow } from '../../report/trace/violation-row.ts';
import { runScenario } from '../../scenario/run/run.ts';
import { EXIT } from '../io/exit-codes.ts';
import { writePieces } from '../io/file-output.ts';
import { openRun, type OpenedRun } from '../runs/open-run.ts';
import { BufferedOutput, isStdoutClosed, tell } from '../io/output.ts';
import { describeReproduction } from '../runs/reproduction.ts';
import { scheduleWithout } from '../runs/schedule-without.ts';
import { isRecorded, recordVerified } from '../runs/verified-run.ts';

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
class AnotherRunError extends Error {}

/**
 * Implements `splitbrain export`, which reruns a run, verifies its hash and writes it in another
 * tool's format.
 */
export function exportRun(arg: string, options: ExportCommandOptions): number {
  const pieces = piecesOf(openRun(arg, options.seed, options), options);
  try {
    if (isPrinted(options)) printPieces(pieces);
    else {
      const sizeBytes = writePieces(options.out!, pieces);
      tell(`${options.out!}: ${options.format}, ${sizeBytes} bytes`);
    }
  } catch (error) {
    if (!(error instanceof AnotherRunError)) throw error;
    tell('nothing was written, because the rerun differs from the recorded run');
    return EXIT.nondeterministic;
  }
  return EXIT.ok;
}

function isPrinted({ out }: ExportCommandOptions): boolean {
  return out === undefined || out === '-';
}

function printPieces(pieces: Iterable<string>): void {
  const output = new BufferedOutput();
  for (const piece of pieces) {
    if (isStdoutClosed()) break;
    output.text(piece);
  }
  output.flush();
}

/** @throws RunMismatchError if the rerun differs from the recorded run. */
function piecesOf(opened: OpenedRun, options: ExportCommandOptions): Iterable<string> {
  const { write, follow } = EXPORT_FORMATS[options.format]!;
  const writeRows = follow?.(options) ?? null;
  return writeRows === null
    ? piecesOfWhole(opened, options, write)
    : piecesOfRows(opened, isPrinted(options), writeRows);
}

/**
 * Streams the output during the run. If the hash turns out to differ, the temporary file is
 * discarded.
 */
function* piecesOfRows(opened: OpenedRun, printed: boolean, write: RowExporter): Generator<string> {
  const { scenario, seed, schedule, hash } = opened;
  // Printed output cannot be discarded, so verify the hash first.
  const verifiesBefore = printed && hash !== null;
  if (verifiesBefore) mustBeRecorded(isRecorded(opened, runScenario(scenario, { seed, schedule })));
  const run = new FollowedRun(scenario, { seed, schedule });
  yield* write(run);
  if (!verifiesBefore) mustBeRecorded(isRecorded(opened, run.end()));
}

function* piecesOfWhole(
  opened: OpenedRun,
  options: ExportCommandOptions,
  write: Exporter,
): Generator<string> {
  const { run, verified } = recordVerified(opened);
  mustBeRecorded(verified);
  yield* write(run, {
    max: options.max ?? null,
    graph: options.graph,
    table: options.table,
    row: options.event === undefined ? violationRow(run) : rowOfPlace(run, options.event),
    other: options.compareWithout === undefined ? null : twinOf(run, options.compareWithout),
    ...describeReproduction(opened, run.result),
    note: (text) => {
      tell(`note: ${text}`);
    },
  });
}

function mustBeRecorded(isSo: boolean): void {
  if (!isSo) throw new AnotherRunError();
}

function twinOf({ result }: RecordedRun, without: readonly string[]): RecordedRun {
  const { scenario, seed, schedule } = result;
  return recordRun(scenario, {
    seed,
    schedule: scheduleWithout(schedule, without, '--compare-without'),
  });
}
