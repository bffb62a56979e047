import { existsSync } from 'node:fs';

import {
  check,
  checkAll,
  CONSISTENCIES,
  findConsistency,
  hasDataType,
  isWorkloadOnly,
  scaleBudgets,
  type CheckOptions,
  type Consistency,
  type Model,
} from '../../checker/index.ts';
import {
  HISTORY_FORMATS,
  HistoryError,
  JsonParser,
  readHistory,
  type DateOrder,
  type History,
  type HistoryFormat,
  type HistoryMappings,
} from '../../history/index.ts';
import { withClientNames } from '../../scenario/index.ts';
import { quoteShellArgument, readTextFile } from '../../util/index.ts';
import { MODULE_ARGUMENT } from '../inputs/module-argument.ts';
import { CommandError, EXIT, exitFor, formatSummary } from '../io/exit-codes.ts';
import { print, printLines, printStderr } from '../io/output.ts';
import { catchSignals, hasBeenInterrupted } from '../io/signals.ts';
import { basename, dirname, join } from 'node:path';
import {
  formatHistoryVerdict,
  getHistoryOutcome,
  serializeHistoryVerdict,
  type HistoryQuery,
  type HistoryVerdict,
} from '../../report/index.ts';
import { parseMappings, type MappingOptions } from '../inputs/field-option.ts';

export interface CheckCommandOptions extends MappingOptions {
  readonly consistency?: readonly string[];
  readonly model?: string;
  readonly format: string;
  readonly initial?: string;
  readonly nilRead?: 'value' | 'unknown';
  readonly casFail?: 'no-effect' | 'compare-failed' | 'compare-if-reported';
  readonly independent?: boolean;
  readonly allowNegative?: boolean;
  readonly order?: 'line' | 'time';
  readonly dateOrder?: DateOrder;
  readonly budget?: number;
  readonly witness?: boolean;
  readonly json?: boolean;
}

const FORMATS: readonly string[] = ['auto', 'csv', ...HISTORY_FORMATS];

/**
 * In `-c linearizable history.edn`, commander reads the file as another consistency level. This
 * moves it back to the files.
 */
export function separateFiles<Options extends CheckCommandOptions>(
  files: readonly string[],
  options: Options,
  missing = 'no history to check. Pass a file: splitbrain check history.jsonl',
): { readonly files: readonly string[]; readonly options: Options } {
  const requested = options.consistency ?? [];
  const isFile = (name: string): boolean =>
    name !== 'all' &&
    findConsistency(name) === undefined &&
    (existsSync(name) || /[./\\]/.test(name));
  const found = files.length > 0 ? files : requested.filter(isFile);
  if (found.length === 0) throw new CommandError(missing);
  const consistency = files.length > 0 ? requested : requested.filter((name) => !isFile(name));
  return {
    files: found,
    options: options.consistency === undefined ? options : { ...options, consistency },
  };
}

/** Implements `splitbrain check`. Returns the exit code. */
export async function checkFiles(
  files: readonly string[],
  options: CheckCommandOptions,
): Promise<number> {
  const requested = await resolveCheckOptions(options);
  const checked: { file: string; verdict: HistoryVerdict }[] = [];
  /** The file that was being checked when a signal arrived. */
  let interruptedFile: string | null = null;
  const unreadable: { file: string; error: string }[] = [];
  const signals = catchSignals();
  const interrupted = new Promise<null>((resolve) => {
    signals.signal.addEventListener('abort', () => {
      resolve(null);
    });
  });
  for (const file of files) {
    if (signals.signal.aborted) break;
    try {
      const read = readHistoryFile(file, requested, signals.signal);
      const found = await Promise.race([read, interrupted]);
      if (found === null) break;
      if (await hasBeenInterrupted(signals.signal)) break;
      const known: HistoryVerdict[] = [];
      const verdicts = signals.hold(() => checkHistory(found, requested, known));
      if (verdicts === null) interruptedFile = file;
      for (const verdict of verdicts?.value ?? known) {
        checked.push({ file, verdict });
        if (options.json !== true) printLines(formatHistoryVerdict(file, verdict));
      }
      if (verdicts === null) break;
    } catch (error) {
      // One bad file does not stop the others. With a single file, the error is reported as usual.
      if (files.length === 1 || !isFileError(error)) throw error;
      unreadable.push({ file, error: error.message });
      printStderr(error.message);
    }
  }
  signals.release();
  const wasInterrupted = signals.signal.aborted;
  if (options.json === true) {
    const results = [
      ...checked.map(({ file, verdict }) => serializeHistoryVerdict(file, verdict)),
      ...unreadable,
    ];
    print(formatCheckJson(results, wasInterrupted));
  }
  const outcomes = checked
    .filter(({ verdict }) => affectsOutcome(verdict, options))
    .map(({ verdict }) => getHistoryOutcome(verdict));
  if (options.json !== true && checked.length + unreadable.length > 1)
    print(
      `${formatSummary(outcomes)}${unreadable.length > 0 ? `, ${unreadable.length} unreadable` : ''}`,
    );
  if (wasInterrupted) {
    const done = new Set([...checked, ...unreadable].map(({ file }) => file));
    const isPart = interruptedFile !== null && done.delete(interruptedFile);
    const part = isPart ? `; ${interruptedFile ?? ''} was only partly checked` : '';
    printStderr(
      `Interrupted after ${done.size} of ${files.length} ${files.length === 1 ? 'file' : 'files'}${part}.`,
    );
    return signals.exitCode();
  }
  if (unreadable.length > 0) return EXIT.usage;
  // If nothing could be checked, the result is inconclusive and not a pass.
  return outcomes.length > 0 ? exitFor(outcomes) : EXIT.inconclusive;
}

export function formatCheckJson(results: readonly object[], interrupted = false): string {
  const whole = interrupted ? { interrupted, results } : { results };
  return JSON.stringify(results.length === 1 && !interrupted ? results[0] : whole, null, 2);
}

export interface HistoryFile {
  readonly history: History;
  /** The assumptions of the parser. */
  readonly notes: readonly string[];
}

export async function readHistoryFile(
  file: string,
  { format, order, dateOrder, independent = false, mappings }: ResolvedCheckOptions,
  signal?: AbortSignal,
): Promise<HistoryFile> {
  const runClients = readClientNames(file);
  const { history, notes } = await readHistory(file, {
    // One reader handles whole operations, as JSON or as CSV.
    format: format === 'csv' ? 'porcupine-json' : (format as HistoryFormat | 'auto'),
    order,
    dateOrder,
    independent,
    ...mappings,
    // The errors of a run add nothing to its statuses.
    ...(runClients && { statuses: { '*': 'info', ...mappings.statuses } }),
    ...(signal && { signal }),
  });
  // With the run's client names, `check` and `run` describe a history in the same way.
  const clients = runClients ?? [];
  return { history: clients.length === 0 ? history : withClientNames(history, clients), notes };
}

/** Puts the parser's assumptions first in the evidence, because the verdict depends on them. */
function withNotes(verdict: HistoryVerdict, notes: readonly string[]): HistoryVerdict {
  if (notes.length === 0) return verdict;
  return Object.assign({}, verdict, {
    evidence: [...new Set([...notes, ...(verdict.evidence ?? [])])],
  });
}

/** Distinguishes an error in one file from an invalid option, which would affect every file. */
function isFileError(error: unknown): error is HistoryError {
  return error instanceof HistoryError && error.file !== undefined;
}

/** With `all`, levels that do not apply are ignored. A level requested by name must be checked. */
export function affectsOutcome(
  { verdict }: HistoryVerdict,
  options: Pick<CheckCommandOptions, 'consistency'>,
): boolean {
  return verdict !== 'not judged' || !isAll(options);
}

function isAll(options: Pick<CheckCommandOptions, 'consistency'>): boolean {
  return options.consistency?.includes('all') ?? false;
}

/**
 * Resolves `--model`, which may name a user-defined specification: `account.ts`, or
 * `types.ts:account` for one export.
 */
async function resolveModel(argument: string | undefined): Promise<string | Model | undefined> {
  const [, file, name] = MODULE_ARGUMENT.exec(argument ?? '') ?? [];
  if (file === undefined) return argument;
  const { loadSpecification } =
    await import('../../services/testing/modules/user-specification.ts');
  return loadSpecification(file, name);
}

type ResolvedCheckOptions = Omit<CheckCommandOptions, 'model'> & {
  readonly mappings: HistoryMappings;
  /** The options of the checker that say what the operations mean. */
  readonly query: HistoryQuery;
};

export async function resolveCheckOptions(
  options: CheckCommandOptions,
): Promise<ResolvedCheckOptions> {
  const { format, independent, initial, nilRead, casFail } = options;
  if (!FORMATS.includes(format))
    throw new CommandError(`--format ${format}: expected one of ${FORMATS.join(', ')}`);
  const mappings = parseMappings(options);
  const model = await resolveModel(options.model);
  const query = {
    ...(model === undefined ? {} : { model }),
    ...(independent === undefined ? {} : { independent }),
    ...(initial === undefined ? {} : parseInitial(initial)),
    ...(nilRead === undefined ? {} : { nilRead }),
    ...(casFail === undefined ? {} : { casFail }),
  };
  return { ...options, mappings, query };
}

/**
 * Runs the model's default check, or the requested consistency levels. Each level's verdict is
 * added to `known` when it is ready, so that it survives an interrupt.
 */
export function checkHistory(
  { history, notes }: HistoryFile,
  options: ResolvedCheckOptions,
  known: HistoryVerdict[] = [],
): HistoryVerdict[] {
  const onVerdict = (verdict: HistoryVerdict): number => known.push(withNotes(verdict, notes));
  return runCheckers(history, options, onVerdict).map((verdict) => withNotes(verdict, notes));
}

function runCheckers(
  history: History,
  options: ResolvedCheckOptions,
  onVerdict: (verdict: HistoryVerdict) => void,
): readonly HistoryVerdict[] {
  const { query: requested, consistency, allowNegative } = options;
  const budgets: Partial<ReturnType<typeof scaleBudgets>> =
    options.budget === undefined ? {} : scaleBudgets(options.budget);
  const only = consistency?.flatMap(parseConsistency);
  const linearizable = only?.length === 1 && only[0] === 'linearizable';
  if (
    only === undefined ||
    (linearizable && hasDataType(history, requested)) ||
    (isAll(options) && isWorkloadOnly(history, requested))
  )
    return [
      check(history, {
        ...requested,
        ...(linearizable ? { consistency: 'linearizable' as const } : {}),
        allowNegative,
        budget: budgets.linearizableBudget ?? {},
        witness: options.witness ?? false,
      }),
    ];
  if (allowNegative === true)
    throw new CommandError(
      '--allow-negative applies only to the model "bank", which has no consistency levels; remove it or --consistency',
    );
  if (options.witness === true)
    throw new CommandError(
      '--witness prints a linearization of a data type; remove it, or use it with --consistency linearizable alone',
    );
  return checkAll(history, { ...requested, ...budgets, only, onVerdict }).verdicts;
}

function parseConsistency(name: string): readonly Consistency[] {
  if (name === 'all') return CONSISTENCIES;
  const known = findConsistency(name);
  if (known === undefined)
    throw new CommandError(
      `--consistency ${name}: expected all, or one of ${CONSISTENCIES.join(', ')}`,
    );
  return [known];
}

function parseInitial(text: string): Pick<CheckOptions, 'initial' | 'unknownInitial'> {
  if (text === 'unknown') return { unknownInitial: true };
  try {
    // Unlike JSON.parse, this keeps integers beyond 2^53 exact.
    return { initial: new JsonParser(text, undefined, 1).parse() };
  } catch {
    throw new CommandError(
      `--initial ${text}: expected unknown, or JSON such as 0, null or ${quoteShellArgument('"text"')}`,
    );
  }
}

/** Returns the client names for a run folder's `history.jsonl`, or undefined for any other file. */
function readClientNames(historyFile: string): readonly string[] | undefined {
  if (basename(historyFile) !== 'history.jsonl') return undefined;
  try {
    // `clients` needs no upgrade, which would make every check load the simulator.
    const { clients } = JSON.parse(readTextFile(join(dirname(historyFile), 'run.json'))) as {
      readonly clients?: unknown;
    };
    return Array.isArray(clients) && clients.every((name) => typeof name === 'string')
      ? clients
      : undefined;
  } catch {
    return undefined;
  }
}
