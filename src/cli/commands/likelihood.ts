import { likelihoodInSteps } from '../../search/index.ts';
import {
  describeRow,
  isOurs,
  findMainViolation,
  findViolationRow,
  formatLikelihood,
} from '../../report/index.ts';
import { isExperiment } from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { openRun } from '../runs/open-run.ts';
import { print, printLines, getStdoutStyle, printStderr } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { catchSignals } from '../io/signals.ts';
import { recordVerified } from '../runs/verified-run.ts';

/** Maximum time between yields to the event loop, so that signal handlers can run. */
const YIELD_INTERVAL_MS = 50;

/**
 * Runs a search until it finishes or a signal arrives. After a signal, returns its latest partial
 * result.
 */
async function runInterruptibly<T>(
  search: Generator<T, T>,
  signal: AbortSignal,
  onStep: (soFar: T) => void,
): Promise<T> {
  const runSlice = (): IteratorResult<T, T> => {
    const untilMs = performance.now() + YIELD_INTERVAL_MS;
    let step = search.next();
    while (step.done !== true && performance.now() < untilMs) step = search.next();
    return step;
  };
  for (;;) {
    // Async code under test only runs in a fresh macrotask.
    const step = await onNextMacrotask(runSlice);
    if (step.done === true || signal.aborted) return step.value;
    onStep(step.value);
  }
}

export interface LikelihoodCommandOptions {
  readonly seed?: string;
  readonly points: number;
  readonly runs: number;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/**
 * Implements `splitbrain likelihood`, which finds when a run's failure became likely. After a
 * signal it prints the results so far.
 */
export async function likelihood(arg: string, options: LikelihoodCommandOptions): Promise<number> {
  if (options.points < 1 || options.runs < 1)
    throw new CommandError('--points and --runs: expected 1 or more');
  const opened = openRun(arg, options.seed);
  if (isExperiment(opened.scenario, opened.seed))
    throw new CommandError(
      'an experiment forces the timing of its requests, so there is no likelihood to measure',
      EXIT.nothingSelected,
    );
  const { run, verified } = recordVerified(opened);
  if (!verified) return EXIT.nondeterministic;
  const row = findViolationRow(run);
  if (row < 0)
    throw new CommandError(
      'this run has no violation at a specific event, so there is no likelihood to measure',
      EXIT.nothingSelected,
    );
  const { trace, scenario, seed, schedule, properties, hash } = run.result;
  const property = findMainViolation(properties)!.name;
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const found = await runInterruptibly(
    likelihoodInSteps(scenario, {
      seed,
      schedule,
      property,
      untilEvent: trace.row(row).event,
      cuts: options.points,
      runs: options.runs,
    }),
    signals.signal,
    ({ points }) => {
      progress.show(
        `${points.length} of up to ${2 * options.points} points, ${options.runs} runs each`,
      );
    },
  );
  progress.clear();
  signals.release();
  if (options.json === true) {
    const jumpRow = found.jump === null ? null : trace.firstRowOf(found.jump.after.event);
    const context = { namesNodes: isOurs(scenario) };
    const what =
      jumpRow === null ? null : describeRow(trace.row(jumpRow), run.names, context).trim();
    print(
      JSON.stringify({ scenario: scenario.name, seed, hash, property, ...found, what }, null, 2),
    );
  } else
    printLines(
      formatLikelihood(run, property, found, getStdoutStyle(options), !signals.signal.aborted),
    );
  if (!signals.signal.aborted) return EXIT.ok;
  printStderr('interrupted: the results are partial');
  return signals.exitCode();
}
