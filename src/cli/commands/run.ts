import { lockPicture } from '../../report/text/lock-picture.ts';
import { textWidth, wrap, wrapBeside } from '../../report/text/format.ts';
import { runText } from '../../report/text/run-text.ts';
import { runJson } from '../../report/export/run-json.ts';
import { story } from '../../report/text/story.ts';
import { problemText } from '../../scenario/spec/scenario-error.ts';
import { outcomeOf, type RunResult } from '../../scenario/run/run-result.ts';
import { runScenarioInTurns } from '../../scenario/run/run.ts';
import { withChanges } from '../inputs/changed-scenarios.ts';
import { CommandError, exitFor, summaryLine } from '../io/exit-codes.ts';
import { isBundled, loadScenario, readText, selectScenarios } from '../inputs/find-scenarios.ts';
import { print, printLines, stdoutStyle, tell } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { readEach } from '../inputs/read-each.ts';
import { writeRunFolder } from '../runs/run-folder.ts';
import { catchSignals } from '../io/signals.ts';

export interface RunCommandOptions {
  /** Overrides of scenario keys, as `key=value`. */
  readonly set?: readonly string[];
  readonly seed?: string;
  readonly json?: boolean;
  readonly verbose?: boolean;
  readonly quiet?: boolean;
  readonly stopAtViolation?: boolean;
  readonly files?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/** Implements `splitbrain run`, which runs each scenario once. Returns the exit code. */
export async function run(names: readonly string[], options: RunCommandOptions): Promise<number> {
  const results: RunResult[] = [];
  let unwritten: CommandError | null = null;
  // Read every file first, so that mistakes are reported immediately.
  const { read: scenarios, codes } = readEach(
    withChanges(selectScenarios(names), options.set),
    ({ file }) => loadScenario(file),
  );
  if (scenarios.length === 0) return Math.max(...codes);
  for (const { file, warnings = [] } of scenarios)
    for (const warning of warnings)
      if (!isBundled(file!)) tell(`warning: ${problemText(file!, warning)}`);
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const isWanted = (): boolean => !signals.signal.aborted;
  for (const scenario of scenarios) {
    const result = await runScenarioInTurns(
      scenario,
      {
        seed: options.seed ?? scenario.defaultSeed,
        trace: options.verbose === true ? 'full' : 'off',
        freeze: options.verbose === true,
        stopAtViolation: options.stopAtViolation ?? false,
      },
      () => {
        progress.show(`running ${scenario.name}, ${results.length + 1} of ${scenarios.length}`);
        return isWanted();
      },
      signals.hold,
    );
    progress.clear();
    if (result === null) break;
    results.push(result);
    if (options.json !== true) printRun(result, options);
    // After one write error, skip the remaining run folders. The results do not depend on them.
    if (options.files !== false) unwritten ??= writtenRun(result);
  }
  const outcomes = results.map((result) => outcomeOf(result.properties));
  const interrupted = !isWanted();
  signals.release();
  if (options.json === true)
    print(JSON.stringify({ runs: results.map((result) => runJson(result)) }, null, 2));
  if (interrupted) tell(`Interrupted after ${results.length} of ${scenarios.length} runs.`);
  if (options.json !== true && (interrupted || options.quiet !== true))
    print(`${summaryLine(outcomes)}${codes.length > 0 ? `, ${codes.length} unreadable` : ''}`);
  if (unwritten !== null) tell(`error: ${unwritten.message}`);
  if (interrupted) return signals.exitCode();
  return unwritten?.exitCode ?? (codes.length > 0 ? Math.max(...codes) : exitFor(outcomes));
}

/** Writes the run folder. Returns the error if that fails, and otherwise null. */
function writtenRun(result: RunResult): CommandError | null {
  try {
    writeRunFolder(result, readText(result.scenario.file!));
    return null;
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

/** Prints the result of a run, preceded by its timeline with `--verbose`. */
export function printRun(result: RunResult, options: RunCommandOptions, reproduce?: string): void {
  if (options.quiet === true && outcomeOf(result.properties) === 'passed') return;
  if (options.verbose === true) {
    const { scenario } = result;
    const style = stdoutStyle(options);
    const width = style.width === undefined ? Infinity : textWidth(style, 0);
    // The title defaults to the name, which should not be printed twice.
    const heading = [...new Set([scenario.name, scenario.title])].join(': ');
    printLines(wrap(heading, width, '  '));
    if (scenario.claim !== '')
      printLines(scenario.claim.split('\n').flatMap((line) => wrapBeside('  ', line, width)));
    print('');
    printLines(story(result, style));
    print('');
    printLines(lockPicture(result, style));
  }
  const lines = runText(result, stdoutStyle(options), options.verbose ?? false, reproduce);
  printLines(lines);
}
