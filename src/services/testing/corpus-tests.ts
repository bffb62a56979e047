// `campaign()` of a corpus folder. It runs `corpus verify` in a process of its own, so that both give
// the same verdict, and so that an entry can load the test file that it was found in.

import { execFile } from 'node:child_process';
import { basename, relative } from 'node:path';

import type { RunOutcome } from '../../scenario/index.ts';
import { listEntryFiles, listIncompleteEntries, type CorpusVerdict } from '../../search/index.ts';
import { packagePath, quoteShellArgument, visible } from '../../util/index.ts';

/** An entry in the output of `corpus verify --json`. */
interface VerifiedEntry extends Pick<CorpusVerdict, 'status' | 'sentence' | 'expected'> {
  readonly name: string;
  readonly file: string;
  readonly outcome: RunOutcome;
  readonly reproduce?: string;
}

interface Verification {
  readonly entries: readonly VerifiedEntry[];
  readonly errors: string;
}

/** Verifying a fix takes many runs. On a busy machine, an entry of the tutorial needs over a minute. */
const DEFAULT_ENTRY_MS = 180_000;

interface CorpusTest {
  readonly name: string;
  /** The first test that runs waits for all entries. */
  readonly timeoutMs: number;
  /** Resolves to the error message of the test, or null if it passed. */
  readonly check: () => Promise<string | null>;
}

/** Returns one test for each entry. A corpus without entries has one that fails. */
export function listCorpusTests(
  name: string,
  dir: string,
  entryMs: number = DEFAULT_ENTRY_MS,
): CorpusTest[] {
  const entries = listEntryFiles(dir);
  const timeoutMs = entryMs * Math.max(1, entries.length);
  const fail = (title: string, problem: string): CorpusTest => ({
    name: title,
    timeoutMs,
    check: () => Promise.resolve(`? NOT CHECKED  ${visible(problem)}`),
  });
  if (entries.length === 0)
    return [
      fail(name, `no corpus entries in ${dir}. Save a failing run with \`splitbrain corpus add\``),
    ];
  let verification: Promise<Verification> | undefined;
  return [
    ...entries.map(({ name: entry, scenarioFile }) => ({
      name: `${name}: ${entry}`,
      timeoutMs,
      check: async () =>
        describeProblem(await (verification ??= verify(dir, timeoutMs)), dir, scenarioFile),
    })),
    ...listIncompleteEntries(dir).map((file) =>
      fail(
        `${name}: ${basename(file)}`,
        `${file} has no .expect.json. Restore that file, or move the scenario out of the corpus`,
      ),
    ),
  ];
}

function verify(dir: string, timeout: number): Promise<Verification> {
  const args = [packagePath('bin/splitbrain.js'), 'corpus', 'verify', '--dir', dir, '--json'];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { timeout, maxBuffer: Infinity }, (error, stdout, stderr) => {
      const errors = stderr.trim() || (error?.message ?? '');
      try {
        resolve({ entries: (JSON.parse(stdout) as Verification).entries, errors });
      } catch {
        resolve({ entries: [], errors });
      }
    });
  });
}

function describeProblem(
  { entries, errors }: Verification,
  dir: string,
  file: string,
): string | null {
  const entry = entries.find((one) => one.file === file);
  if (entry === undefined) return `? NOT CHECKED  ${visible(file)} did not run:\n${errors}`;
  const { name, outcome, status, sentence, expected, reproduce } = entry;
  if (outcome === 'passed') return null;
  const command = `npx splitbrain corpus verify --dir ${quoteShellArgument(relative('.', dir) || '.')}`;
  const isFixed = status === 'fixed' && expected === 'violated';
  return [
    visible(`${outcome === 'failed' ? '✗' : '? INCONCLUSIVE '} ${name}: ${status}. ${sentence}`),
    ...(isFixed
      ? [`  The entry expects a violation. If you fixed it, run ${command} --update`]
      : []),
    ...(reproduce === undefined ? [] : [`  Reproduce   ${reproduce}`]),
    `  Details     ${command}`,
  ].join('\n');
}
