import { likelihoodInSteps } from '../../search/shrink/likelihood.ts';
import { describeRow } from '../../report/text/describe-row.ts';
import { likelihoodText } from '../../report/campaign/likelihood-text.ts';
import { tellingProperty, violationRow } from '../../report/trace/violation-row.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { openRun } from '../runs/open-run.ts';
import { print, printLines, stdoutStyle, tell } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { catchSignals } from '../io/signals.ts';
import { recordVerified } from '../runs/verified-run.ts';

/** Real time between two turns of the host's event loop: signals get their chance. */
const TURN_MS = 50;

/** Goes on with a search until it ends or a signal comes; then what was known last is what there is. */
async function inTurns<T>(
  search: Generator<T, T>,
  signal: AbortSignal,
  onStep: (soFar: T) => void,
): Promise<T> {
  let turnAtMs = performance.now() + TURN_MS;
  for (;;) {
    const step = search.next();
    if (step.done === true) return step.value;
    if (performance.now() < turnAtMs) continue;
    onStep(step.value);
    await new Promise((resolve) => setImmediate(resolve));
    if (signal.aborted) return step.value;
    turnAtMs = performance.now() + TURN_MS;
  }
}

export interface LikelihoodCommandOptions {
  readonly seed?: string;
  readonly cuts: number;
  readonly runs: number;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/** `splitbrain likelihood`: when was it decided that this run fails? A signal ends it with what was measured by then. */
export async function likelihood(arg: string, options: LikelihoodCommandOptions): Promise<number> {
  if (options.cuts < 1 || options.runs < 1)
    throw new CommandError('--cuts and --runs: expected 1 or more');
  const { run, verified } = recordVerified(openRun(arg, options.seed));
  if (!verified) return EXIT.nondeterministic;
  const row = violationRow(run);
  if (row < 0)
    throw new CommandError(
      'no property of this run is violated at a place in it: there is nothing to be likely',
      EXIT.nothingSelected,
    );
  const { trace, scenario, seed, schedule, properties, hash } = run.result;
  const property = tellingProperty(properties)!.name;
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const found = await inTurns(
    likelihoodInSteps(scenario, {
      seed,
      schedule,
      property,
      untilEvent: trace.row(row).event,
      cuts: options.cuts,
      runs: options.runs,
    }),
    signals.signal,
    ({ points }) => {
      progress.show(
        `${points.length} of up to ${2 * options.cuts} places, ${options.runs} runs each`,
      );
    },
  );
  progress.clear();
  signals.release();
  if (options.json === true) {
    const jumpRow = found.jump === null ? null : trace.firstRowOf(found.jump.after.event);
    const what = jumpRow === null ? null : describeRow(trace.row(jumpRow), run.names).trim();
    print(
      JSON.stringify({ scenario: scenario.name, seed, hash, property, ...found, what }, null, 2),
    );
  } else
    printLines(likelihoodText(run, property, found, stdoutStyle(options), !signals.signal.aborted));
  if (!signals.signal.aborted) return EXIT.ok;
  tell('interrupted: this is what was measured by then');
  return signals.exitCode();
}
