// Overview: One handler per command. `program.ts` imports a handler only when its command runs.

import {
  drawLockTimeline,
  formatRun,
  formatTimeline,
  getTextWidth,
  reproduceCommand,
  toSavedRun,
  serializeRun,
  wrap,
  wrapAfterLabel,
  type Explanation,
} from '../../report/index.ts';
import {
  getOutcome,
  runScenarioAsync,
  selectsSmallRun,
  type BlockingRunner,
  type RunResult,
  type RunOptions,
  type Scenario,
} from '../../scenario/index.ts';
import { isSuite } from '../../search/index.ts';
import { withChanges } from '../inputs/changed-scenarios.ts';
import { CommandError, EXIT, exitFor, formatSummary } from '../io/exit-codes.ts';
import {
  loadScenario,
  printWarnings,
  readText,
  selectScenarios,
} from '../inputs/find-scenarios.ts';
import { warnIfShellDiffers } from '../runs/recorded-shell.ts';
import { print, printLines, getStdoutStyle, printStderr } from '../io/output.ts';
import { checkRunsFolder } from '../io/output-path.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { withDefaultScenarios } from '../inputs/default-scenarios.ts';
import { printComparison } from '../runs/print-comparison.ts';
import { listModuleOmissions } from '../inputs/user-code.ts';
import { readEach } from '../inputs/read-each.ts';
import { writeRunFolder } from '../runs/run-folder.ts';
import { catchSignals, hasBeenInterrupted, type CaughtSignals } from '../io/signals.ts';
import { AmbientGuard, onNextMacrotask } from '../../sim/index.ts';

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
  // Read every file first, so that mistakes are reported immediately.
  const { read: scenarios, codes } = await readScenarios(names, options);
  if (scenarios.length === 0) return Math.max(...codes);
  checkRunsFolder();
  for (const scenario of scenarios) printWarnings(scenario);
  const signals = catchSignals();
  const progress = new ProgressPrinter(
    options.quiet === true ? 'none' : 'auto',
    options.json === true,
  );
  const batch = new RunBatch(options, scenarios.length, codes, signals);
  // The user's code and its set-up can block this thread for any time.
  const holdUserCode = <T>(work: () => T): T =>
    signals.holdOrExit(work, {
      isUnwritten: batch.hasUnwrittenRuns,
      restoreHost: () => {
        AmbientGuard.uninstallAll();
      },
      finish: () => {
        batch.finish();
      },
    });
  const holdStep: BlockingRunner = (work) => ({ value: holdUserCode(work) });
  const explain = async (
    result: RunResult,
    runOptions: RunOptions,
  ): Promise<Explanation | null> => {
    const { replayStory, toFailedRun } = await import('../../report/replay-story.ts');
    const failed = toFailedRun(result, runOptions);
    if (failed === null || (await hasBeenInterrupted(signals.signal))) return null;
    return onNextMacrotask(() => holdUserCode(() => replayStory(failed)));
  };
  for (const [index, scenario] of scenarios.entries()) {
    if (await hasBeenInterrupted(signals.signal)) break;
    const runOptions = {
      seed: options.seed ?? scenario.defaultSeed,
      trace: options.verbose === true ? 'full' : 'off',
      freeze: options.verbose === true,
      stopAtViolation: options.stopAtViolation ?? false,
    } as const;
    const showProgress = (): boolean => {
      progress.show(`run ${index + 1} of ${scenarios.length}: ${scenario.name}`);
      return !signals.signal.aborted;
    };
    const { isBuiltIn } = scenario.subject;
    if (!isBuiltIn) showProgress();
    const result = await runScenarioAsync(
      scenario,
      runOptions,
      showProgress,
      isBuiltIn ? signals.hold : holdStep,
      isBuiltIn ? undefined : holdStep,
    );
    progress.clear();
    if (result === null) break;
    batch.add(result);
    const hasPassed = getOutcome(result.properties) === 'passed';
    batch.report(hasPassed ? null : await explain(result, runOptions));
  }
  signals.release();
  const code = batch.finish();
  const omissions = listModuleOmissions(names);
  for (const { reason, isIntended } of omissions)
    printStderr(`${isIntended === true ? 'note:' : '? INCONCLUSIVE '} ${reason}`);
  const isPartial = omissions.some(({ isIntended }) => isIntended !== true);
  return code === EXIT.ok && isPartial ? EXIT.inconclusive : code;
}

/** Returns the scenarios, and an exit code for each file that could not be read. */
async function readScenarios(
  names: readonly string[],
  { seed, set }: RunCommandOptions,
): Promise<{ readonly read: readonly Scenario[]; readonly codes: readonly number[] }> {
  const { read, codes } = await onNextMacrotask(() =>
    readEach(withChanges(selectScenarios(withDefaultScenarios(names)), set), ({ file }) => {
      warnIfShellDiffers(file);
      const scenario = loadScenario(file);
      const isGenerated = isSuite(scenario) || selectsSmallRun(seed, scenario.defaultSeed);
      return { file, scenario, isGenerated };
    }),
  );
  if (!read.some(({ isGenerated }) => isGenerated))
    return { read: read.map(({ scenario }) => scenario), codes };
  // Only a generated scenario needs the code of campaigns.
  const { openGenerated } = await import('../runs/open-run.ts');
  const opened = await onNextMacrotask(() =>
    readEach(read, ({ file, scenario, isGenerated }) =>
      isGenerated ? openGenerated(file, seed).scenario : scenario,
    ),
  );
  return { read: opened.read, codes: [...codes, ...opened.codes] };
}

/** The finished runs of one command, and their output. */
class RunBatch {
  readonly #options: RunCommandOptions;
  readonly #total: number;
  /** The exit codes of the files that could not be read. */
  readonly #codes: readonly number[];
  readonly #signals: CaughtSignals;
  readonly #results: RunResult[] = [];
  /** The story of each run that has been reported. */
  readonly #stories: (Explanation | null)[] = [];
  #writeError: CommandError | null = null;

  constructor(
    options: RunCommandOptions,
    total: number,
    codes: readonly number[],
    signals: CaughtSignals,
  ) {
    this.#options = options;
    this.#total = total;
    this.#codes = codes;
    this.#signals = signals;
  }

  get hasUnwrittenRuns(): boolean {
    return this.#results.length > (this.#options.json === true ? 0 : this.#stories.length);
  }

  add(result: RunResult): void {
    this.#results.push(result);
  }

  /** Prints and saves the run that was added last. */
  report(story: Explanation | null): void {
    const result = this.#results.at(-1)!;
    this.#stories.push(story);
    if (this.#options.json !== true)
      printRun(result, this.#options, this.#reproduce(result), story);
    // After one write error, skip the remaining run folders. The results do not depend on them.
    if (this.#options.files !== false) this.#writeError ??= tryWriteRunFolder(result);
  }

  #reproduce(result: RunResult): string {
    return reproduceCommand(result, { 'stop-at-violation': this.#options.stopAtViolation });
  }

  /** Prints the summary and returns the exit code. */
  finish(): number {
    const [options, results, codes] = [this.#options, this.#results, this.#codes];
    if (this.#stories.length < results.length) this.report(null);
    const outcomes = results.map((result) => getOutcome(result.properties));
    const interrupted = this.#signals.signal.aborted;
    if (options.json === true) {
      const runs = results.map((run, index) =>
        serializeRun(run, this.#reproduce(run), this.#stories[index]),
      );
      print(JSON.stringify({ runs }, null, 2));
    } else if (options.quiet !== true && !interrupted) printComparison(results, options);
    if (interrupted) printStderr(`Interrupted after ${results.length} of ${this.#total} runs.`);
    if (options.json !== true && (interrupted || options.quiet !== true))
      print(`${formatSummary(outcomes)}${codes.length > 0 ? `, ${codes.length} unreadable` : ''}`);
    if (this.#writeError !== null) printStderr(`error: ${this.#writeError.message}`);
    if (interrupted) return this.#signals.exitCode();
    return (
      this.#writeError?.exitCode ?? (codes.length > 0 ? Math.max(...codes) : exitFor(outcomes))
    );
  }
}

/** Writes the run folder. Returns the error if that fails, and otherwise null. */
function tryWriteRunFolder(result: RunResult): CommandError | null {
  try {
    writeRunFolder(toSavedRun(result), result.scenario.subject, readText(result.scenario.file!));
    return null;
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

/** Prints the result of a run, preceded by its timeline with `--verbose`. */
export function printRun(
  result: RunResult,
  options: RunCommandOptions,
  reproduce?: string,
  story: Explanation | null = null,
): void {
  if (options.quiet === true && getOutcome(result.properties) === 'passed') return;
  if (options.verbose === true) {
    const { scenario } = result;
    const style = getStdoutStyle(options);
    const width = getTextWidth(style);
    // The title defaults to the name, which should not be printed twice.
    const heading = [...new Set([scenario.name, scenario.title])].join(': ');
    printLines(wrap(heading, width, '  '));
    if (scenario.claim !== '')
      printLines(scenario.claim.split('\n').flatMap((line) => wrapAfterLabel('  ', line, width)));
    print('');
    printLines(formatTimeline(result, style));
    print('');
    printLines(drawLockTimeline(result, style));
  }
  const lines = formatRun(
    result,
    getStdoutStyle(options),
    options.verbose ?? false,
    reproduce,
    story,
  );
  printLines(lines);
}
