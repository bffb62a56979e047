import { readSubject } from '../../search/documents/document.ts';
import { HUNT_STRATEGIES, type HuntStrategy } from '../../search/mutants/hunt.ts';
import { runZoo } from '../../search/mutants/zoo.ts';
import { strategiesTable } from '../../bench/text/strategies-table.ts';
import { isFound, killTable, zooJson } from '../../report/campaign/kill-table.ts';
import { PROTOCOLS } from '../../scenario/registry.ts';
import { describeReplacedWorkers } from '../../report/campaign/campaign-notes.ts';
import { CommandError, EXIT } from '../io/exit-codes.ts';
import { allScenarios, readText } from '../inputs/find-scenarios.ts';
import { print, printLines, stdoutStyle, tell } from '../io/output.ts';
import { ownProtocols } from '../inputs/own-code.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { writeBetweenMarks } from '../runs/scenario-files.ts';
import { catchSignals } from '../io/signals.ts';

export interface ZooCommandOptions {
  readonly budget: number;
  readonly repeats: number;
  readonly bug?: readonly string[];
  readonly strategy: readonly string[];
  readonly compare?: boolean;
  readonly state?: string;
  readonly docs?: string;
  readonly blackBox: boolean;
  readonly swarm: boolean;
  readonly setups?: boolean;
  readonly workers?: number;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

const STRATEGIES: readonly string[] = HUNT_STRATEGIES;
/** `directed` is left out of the comparison, because it is given the setup that each bug needs. */
const COMPARED: readonly string[] = ['random', 'pct', 'guided', 'exhaustive'];

/**
 * Implements `splitbrain mutants`. The exit code is 1 if the correct code raises a false alarm, and
 * 2 if a bug is not found within the budget.
 */
export async function zoo(names: readonly string[], options: ZooCommandOptions): Promise<number> {
  for (const strategy of options.strategy)
    if (!STRATEGIES.includes(strategy))
      throw new CommandError(`--strategy ${strategy}: expected ${STRATEGIES.join(', ')}`);
  if (options.budget === 0 || options.repeats === 0)
    throw new CommandError('--budget and --repeats: expected at least 1');
  const strategies = options.compare === true ? COMPARED : options.strategy;
  const subjects = zooSubjects();
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const startMs = performance.now();
  const result = await runZoo({
    protocols: PROTOCOLS,
    names: names.flatMap((name) => ownProtocols(name)),
    bugs: options.bug ?? [],
    subjects,
    budget: options.budget,
    repeats: options.repeats,
    strategies: strategies as HuntStrategy[],
    stateFile: options.state ?? null,
    blackBox: options.blackBox,
    swarm: options.swarm,
    setups: options.setups ?? false,
    workers: options.workers ?? null,
    signal: signals.signal,
    onProgress: (done, total) => {
      const seconds = Math.round((performance.now() - startMs) / 1_000);
      progress.show(`mutants: ${done} of ${total} searches in ${seconds} s`);
    },
  });
  progress.clear();
  signals.release();
  if (options.docs !== undefined && !result.interrupted)
    writeBetweenMarks(options.docs, strategiesTable(result, options));
  if (options.json === true) print(JSON.stringify(zooJson(result), null, 2));
  else printLines(killTable(result, stdoutStyle(options)));
  if (result.replacedWorkers > 0) tell(`note: ${describeReplacedWorkers(result.replacedWorkers)}`);
  if (result.interrupted) {
    tell('interrupted: the table shows only the finished searches');
    return signals.exitCode();
  }
  if (result.correct.falseAlarms > 0) return EXIT.violated;
  return result.bugs.every(isFound) && result.abortedSearches === 0 ? EXIT.ok : EXIT.inconclusive;
}

/** Loads every scenario. Invalid files are skipped, because other commands report them. */
function zooSubjects(): ReturnType<typeof readSubject>[] {
  return allScenarios().flatMap(({ file }) => {
    try {
      return [readSubject(readText(file), file)];
    } catch (error) {
      if ((error as Error).name !== 'ScenarioError') throw error;
      return [];
    }
  });
}
