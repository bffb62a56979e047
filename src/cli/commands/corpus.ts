import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { visible } from '../../report/index.ts';
import {
  formatIdentity,
  isSuite,
  isAccepted,
  listIncompleteEntries,
  readSubject,
  withoutFixed,
  type Expectation,
  type Expected,
  type Omission,
} from '../../search/index.ts';
import { getOutcome, runScenario, type RunOutcome } from '../../scenario/index.ts';
import { Background } from '../background/background.ts';
import { toSubjectData } from '../background/jobs.ts';
import { listCorpusFiles, readExpectation, type CorpusFile } from '../inputs/corpus-files.ts';
import { createEntryReport, formatEntryReport, type EntryReport } from '../runs/entry-report.ts';
import { openEntrySource, type EntrySource } from '../runs/entry-source.ts';
import { openRun } from '../runs/open-run.ts';
import { switchShell } from '../runs/recorded-shell.ts';
import { saveEntry, updateEntry, type OpenedFailure } from '../runs/save-entry.ts';
import { findShrunkRun, listShrunkCandidates } from '../runs/shrunk-runs.ts';
import { CommandError, EXIT, exitFor, formatSummary } from '../io/exit-codes.ts';
import { loadScenario, readText, readSource } from '../inputs/find-scenarios.ts';
import { print, printLines, printStderr } from '../io/output.ts';
import { ProgressPrinter } from '../io/progress.ts';
import { listProtocolOverrides } from '../inputs/protocol-option.ts';
import { readEach } from '../inputs/read-each.ts';
import { catchSignals } from '../io/signals.ts';
import { openFailure } from './shrink.ts';
import { checkOutput, isInput, NEW_FILE } from '../../util/index.ts';
import { CORPUS_FILE } from '../io/output-kinds.ts';

export interface CorpusOptions {
  readonly dir: string;
  readonly json?: boolean;
  readonly effort?: number;
  readonly update?: boolean;
}

export interface CorpusAddOptions extends CorpusOptions {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly swarm?: boolean;
  readonly name?: string;
  readonly expect?: Expected;
}

/**
 * Implements `corpus add`, which saves each failing run as a scenario file and an expectation file.
 */
export function addToCorpus(args: readonly string[], options: CorpusAddOptions): number {
  if (args.length > 1 && options.name !== undefined)
    throw new CommandError('--name applies to one entry: add the runs one at a time');
  const added = args.map((arg) => addEntry(arg, options));
  if (options.json === true)
    print(JSON.stringify(added.length === 1 ? added[0] : { entries: added }, null, 2));
  return EXIT.ok;
}

/** Saves one run. A scenario file is copied with its comments if the run needs no change to it. */
function addEntry(
  arg: string,
  options: CorpusAddOptions,
): Expectation & { readonly added: string } {
  const found = openFailure(arg, options);
  // A known failure must list every violation of its run, and shrinking keeps only one.
  const shrunkFile = options.expect === 'violated' ? null : findShrunkFile(found, arg, options);
  const failure = shrunkFile === null ? found : openFailure(shrunkFile, {});
  const { document } = found.subject;
  const expected = options.expect ?? (document.bug === undefined ? 'holds' : 'violated');
  const name = options.name ?? document.name;
  if (!/^[a-z0-9][a-z0-9-]*$/.test(name))
    throw new CommandError(`--name ${name}: expected lowercase letters, digits and hyphens`);
  const replaces = options.name !== undefined;
  const expectFile = join(options.dir, `${name}.expect.json`);
  const before = replaces && existsSync(expectFile) ? readExpectation({ expectFile }) : null;
  const chosenFile = join(options.dir, `${name}.yaml`);
  // A scenario without an expectation is not an entry.
  if (replaces && before === null && !isInput(chosenFile))
    checkOutput(chosenFile, { ...CORPUS_FILE, start: NEW_FILE.start, flag: '--name or --dir' });
  const keepsText =
    shrunkFile === null &&
    listProtocolOverrides(arg).length === 0 &&
    arg.endsWith('.yaml') &&
    existsSync(arg) &&
    options.swarm !== true &&
    options.set === undefined &&
    failure.seed === document.seed &&
    !isSuite(loadScenario(arg));
  const { scenario } = failure.origin.source;
  const accepted = listCorpusFiles(options.dir, { mayBeEmpty: true })
    .filter((file) => file.name !== options.name)
    .map(readExpectation)
    .flatMap((entry) => (entry.expected === 'violated' ? (entry.violations ?? []) : []));
  const { file: scenarioFile, expectation } = saveEntry(failure, {
    dir: options.dir,
    name,
    replaces,
    expected,
    isKnown: (violation) => isAccepted({ ...violation, scenario }, accepted),
    text: keepsText ? readText(arg) : null,
  });
  if (options.json !== true)
    print(`added ${scenarioFile}: ${expectation.signature}, expected ${expectation.expected}`);
  if (options.json !== true && expected === 'violated')
    printLines(formatAcceptance(expectation, accepted));
  if (options.json !== true && shrunkFile !== null)
    print('  It has the shrunk scenario. `corpus verify` also runs the original one.');
  if (before !== null && before.signature !== expectation.signature)
    printStderr(
      `replaced the entry ${scenarioFile}, which recorded ${before.signature}, seed ${before.seed}. To keep both, restore it from git and add the new one with --name`,
    );
  return { added: scenarioFile, ...expectation };
}

/** The run may have shown only its first violation, so the user must learn what else is accepted. */
function formatAcceptance(
  { violations, otherViolations = [] }: Expectation,
  accepted: NonNullable<Expectation['violations']>,
): string[] {
  const remaining = otherViolations.filter((one) => !isAccepted(one, accepted));
  if (violations!.length + remaining.length === 1) return [];
  return [
    ...violations!.map((one) => `  accepted      ${visible(formatIdentity(one))}`),
    ...remaining.map((one) => `  not accepted  ${visible(formatIdentity(one))}`),
    ...(remaining.length > 0
      ? ['  `fuzz --known` continues the run and reports these, unless you accept them too.']
      : []),
  ];
}

/** Returns the run's shrunk scenario, if it has one that still gives the shrunk run. */
function findShrunkFile(
  { subject, seed }: OpenedFailure,
  arg: string,
  options: CorpusAddOptions,
): string | null {
  if (listShrunkCandidates(subject.document.name, seed).length === 0) return null;
  const named = openRun(arg, options.seed, options);
  // A scenario without a seed was written to be saved as it is.
  if (named.folder === null && options.seed === undefined) return null;
  const shrunk = findShrunkRun(named, named.hash);
  if (shrunk === null) return null;
  const { scenario, seed: shrunkSeed, hash } = shrunk.opened;
  const result = runScenario(scenario, { seed: shrunkSeed });
  // `shrink --signature` may have kept only a violation that the scenario expects.
  return result.hash === hash && getOutcome(result.properties) === 'failed' ? shrunk.file : null;
}

/** Implements `corpus list`. */
export function listCorpus(options: CorpusOptions): number {
  const { entries: rows, unreadCode } = readEntries(listCorpusFiles(options.dir), (file) => ({
    ...file,
    ...readExpectation(file),
  }));
  if (options.json === true) {
    print(JSON.stringify({ entries: rows }, null, 2));
    return unreadCode;
  }
  for (const { name, expected, signature, seed } of rows)
    printLines([`${name}  ${expected}  ${signature}  seed ${seed}`]);
  return unreadCode;
}

const INCONCLUSIVE: readonly string[] = ['stale', 'not simulated', 'not checked'];

/**
 * Implements `corpus verify`. The exit code is 1 if an entry is not as expected, 2 if one is
 * inconclusive, 64 if one is unreadable, and 130 or 143 after a signal.
 */
export async function verifyCorpus(options: CorpusOptions): Promise<number> {
  const isText = options.json !== true;
  const { rows, files, unread, unreadCode, signalCode } = await verifyAll(options, (row, file) => {
    if (isText) printLines(formatEntryReport(row, file));
  });
  const omit = (kind: Omission['kind'], name: string, cause: string): Omission => ({
    kind,
    name,
    reason: `${name} did not run: ${cause}`,
  });
  const notRun = [
    ...unread.map(({ name }) => omit('file', name, 'it could not be read')),
    ...listIncompleteEntries(options.dir).map((file) =>
      omit(
        'scenario',
        file,
        'it has no .expect.json. Restore that file, or move the scenario out of the corpus',
      ),
    ),
    ...files
      .slice(rows.length)
      .map(({ name }) => omit('scenario', name, 'the command was interrupted')),
  ];
  const outcomes = rows.map(getEntryOutcome);
  const isComplete = notRun.length === 0 && !outcomes.includes('inconclusive');
  const outcome = outcomes.includes('failed') ? 'failed' : isComplete ? 'passed' : 'inconclusive';
  if (isText)
    printLines([
      ...notRun.map(({ reason }) => `NOT  ${reason}`),
      formatSummary(outcomes) + (notRun.length > 0 ? `, ${notRun.length} not run` : ''),
    ]);
  else {
    const entries = rows.map((row, index) => ({
      ...row,
      file: files[index]!.scenarioFile,
      outcome: outcomes[index],
    }));
    print(JSON.stringify({ entries, notRun, outcome }, null, 2));
  }
  if (signalCode !== null) {
    printStderr(`interrupted after ${rows.length} of ${files.length} entries`);
    return signalCode;
  }
  return unread.length > 0 ? unreadCode : exitFor([outcome]);
}

function getEntryOutcome({ asExpected, status }: EntryReport): RunOutcome {
  if (asExpected) return 'passed';
  return INCONCLUSIVE.includes(status) ? 'inconclusive' : 'failed';
}

/** Implements `corpus prune`, which removes stale entries. If interrupted, it removes nothing. */
export async function pruneCorpus(options: CorpusOptions): Promise<number> {
  const { rows, files, unreadCode, signalCode } = await verifyAll(options, () => undefined);
  if (signalCode !== null) {
    printStderr('interrupted: nothing was removed');
    return signalCode;
  }
  const stale = files.filter((_file, index) => rows[index]!.status === 'stale');
  for (const { scenarioFile, expectFile } of stale) {
    rmSync(scenarioFile);
    rmSync(expectFile);
  }
  if (options.json === true)
    print(JSON.stringify({ removed: stale.map(({ name }) => name) }, null, 2));
  else
    print(
      `removed ${stale.length} stale entries${stale.map(({ name }) => `\n  ${name}`).join('')}`,
    );
  return unreadCode;
}

/** Reads every entry. An unreadable one is reported and skipped. */
function readEntries<T>(
  files: readonly CorpusFile[],
  read: (file: CorpusFile) => T,
): {
  readonly entries: readonly T[];
  readonly unread: readonly CorpusFile[];
  readonly unreadCode: number;
} {
  const { read: entries, unread, codes } = readEach(files, read);
  return { entries, unread, unreadCode: Math.max(EXIT.ok, ...codes) };
}

/** Runs the entries in a worker, so that a long run does not delay signal handling. */
async function verifyAll(
  { dir, json, update, effort }: CorpusOptions,
  onRow: (row: EntryReport, file: CorpusFile) => void,
): Promise<{
  readonly rows: readonly EntryReport[];
  /** The readable entries, in the same order as `rows`. */
  readonly files: readonly CorpusFile[];
  readonly unread: readonly CorpusFile[];
  readonly unreadCode: number;
  readonly signalCode: number | null;
}> {
  // Read every file first, so that a mistake in the last one is reported immediately.
  const listed = listCorpusFiles(dir, { mayBeIncomplete: true });
  const { entries, unread, unreadCode } = readEntries(listed, (file) => ({
    file,
    pinned: readExpectation(file),
    subject: toSubjectData(readSubject(readSource(file.scenarioFile), file.scenarioFile)),
  }));
  // The worker loads only the modules that are known when it starts.
  const sources = new Map<CorpusFile, EntrySource>();
  for (const { file, pinned, subject } of entries)
    sources.set(file, await openEntrySource(file, pinned, subject.document.protocol));
  const signals = catchSignals();
  const progress = new ProgressPrinter('auto', json === true);
  const background = new Background(signals.signal);
  const rows = new Map<CorpusFile, EntryReport>();
  const queue = [...entries];
  for (const [turn, entry] of queue.entries()) {
    const { file, ...input } = entry;
    const others = entries.filter((other) => other !== entry);
    const open = others
      .filter(
        (other) =>
          other.pinned.expected === 'violated' || rows.get(other.file)?.status === 'still failing',
      )
      .map(({ pinned }) => pinned);
    const source = sources.get(file)!;
    // A worker reads the Compose files once, when it starts.
    if (switchShell(file.scenarioFile)) await background.close();
    progress.show(`corpus: ${rows.size} of ${entries.length} entries done, running ${file.name}`);
    const end = await background.run(
      'verify',
      { ...input, open, effort, sourceSettings: source.settings },
      { timeMs: null },
    );
    progress.clear();
    if (end.ended !== 'done') break;
    // The other failure may be the bug of a later entry, which counts only if that still fails.
    const mayBeExplained = entries
      .slice(turn + 1)
      .some(({ pinned }) => pinned.expected === 'holds');
    if (end.value.status === 'changed' && mayBeExplained) {
      queue.push(entry);
      continue;
    }
    const updated = update === true ? withoutFixed(input.pinned, end.value) : null;
    if (updated !== null) updateEntry(file, updated);
    const row: EntryReport = {
      ...createEntryReport(file, source, end.value),
      ...(updated && { expected: updated.expected, asExpected: true, isUpdated: true }),
    };
    rows.set(file, row);
    onRow(row, file);
  }
  await background.close();
  signals.release();
  const signalCode = signals.signal.aborted ? signals.exitCode() : null;
  const files = [...new Set([...rows.keys(), ...entries.map(({ file }) => file)])];
  return { rows: [...rows.values()], files, unread, unreadCode, signalCode };
}
