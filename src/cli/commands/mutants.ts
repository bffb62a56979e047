import {
  readSubject,
  runMutationTests,
  SEARCH_STRATEGIES,
  type SearchStrategy,
} from '../../search/index.ts';
import {
  describeReplacedWorkers,
  formatKillTable,
  getMutationOutcome,
  serializeMutationResults,
} from '../../report/index.ts';
import { formatContractLimit, PROTOCOLS, toRunSubject } from '../../scenario/index.ts';
import { CommandError, exitFor } from '../io/exit-codes.ts';
import { listAllScenarios, readSource } from '../inputs/find-scenarios.ts';
import { print, printLines, getStdoutStyle, printStderr } from '../io/output.ts';
import { resolveProtocolNames } from '../inputs/user-code.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { catchSignals } from '../io/signals.ts';
import { parseStrategy } from '../registration/options.ts';

export interface MutantsCommandOptions {
  readonly budget: number;
  readonly repeats: number;
  readonly bug?: readonly string[];
  readonly strategy: readonly string[];
  readonly compare?: boolean;
  readonly state?: string;
  readonly blackBox: boolean;
  readonly swarm: boolean;
  readonly setups?: boolean;
  readonly workers?: number;
  readonly json?: boolean;
  readonly color?: boolean;
  readonly ascii?: boolean;
}

/** `directed` is left out of the comparison, because it is given the setup that each bug needs. */
const COMPARED: readonly SearchStrategy[] = ['random', 'exhaustive'];

/**
 * Implements `splitbrain mutants`. The exit code is 1 if the correct code raises a false alarm, and
 * 2 if a bug is not found within the budget.
 */
export async function mutantsCommand(
  names: readonly string[],
  options: MutantsCommandOptions,
): Promise<number> {
  const named = options.strategy.map((text) => parseStrategy(text, SEARCH_STRATEGIES));
  if (options.budget === 0 || options.repeats === 0)
    throw new CommandError('--budget and --repeats: expected at least 1');
  const protocolNames = names.flatMap((name) => resolveProtocolNames(name));
  const hasAdapter = (name: string): boolean =>
    Object.hasOwn(PROTOCOLS, name) && toRunSubject(PROTOCOLS[name]!).contract !== undefined;
  if (names.length > 0 && protocolNames.every(hasAdapter))
    throw new CommandError(formatContractLimit('mutants', protocolNames[0]!));
  const subjects = loadAllSubjects();
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', options.json === true);
  const startMs = performance.now();
  const result = await runMutationTests({
    protocols: PROTOCOLS,
    names: protocolNames,
    bugs: options.bug ?? [],
    subjects,
    budget: options.budget,
    repeats: options.repeats,
    strategies: options.compare === true ? COMPARED : named,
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
  if (options.json === true) print(JSON.stringify(serializeMutationResults(result), null, 2));
  else printLines(formatKillTable(result, getStdoutStyle(options)));
  if (result.replacedWorkers > 0)
    printStderr(`note: ${describeReplacedWorkers(result.replacedWorkers)}`);
  if (result.interrupted) {
    printStderr('interrupted: the table shows only the finished searches');
    return signals.exitCode();
  }
  return exitFor([getMutationOutcome(result)]);
}

/** Loads every scenario. Invalid files are skipped, because other commands report them. */
function loadAllSubjects(): ReturnType<typeof readSubject>[] {
  return listAllScenarios().flatMap(({ file }) => {
    try {
      return [readSubject(readSource(file), file)];
    } catch (error) {
      if ((error as Error).name !== 'ScenarioError') throw error;
      return [];
    }
  });
}
