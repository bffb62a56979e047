// Asks git which files differ between the working tree and its merge base with a revision.

import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';

import type { ChangedFile, Changes } from '../../search/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { addPublicNames } from '../../util/index.ts';

/** GitHub Actions and GitLab CI name the target branch of a pull request in these variables. */
const TARGET_VARIABLES = ['GITHUB_BASE_REF', 'CI_MERGE_REQUEST_TARGET_BRANCH_NAME'];
const DEFAULT_BRANCHES = ['origin/HEAD', 'origin/main', 'origin/master', 'main', 'master'];
const GENERATED = /(^|\/)(\.splitbrain|node_modules)(\/|$)/;
const FETCH_HINT =
  'This is a shallow clone: run `git fetch --unshallow` and fetch the target branch, or set `fetch-depth: 0` for actions/checkout';

/**
 * Lists the committed, staged, unstaged and untracked changes in the repository around `folder`.
 * @param requested Null selects the target branch of the pull request, or else the default branch.
 * @param simulations The absolute paths of the simulations, whose changes git must be able to see.
 * @throws CommandError if git cannot tell.
 */
export function readGitChanges(
  requested: string | null,
  simulations: readonly string[],
  folder: string = process.cwd(),
): Changes {
  const root = realpathSync(readGit(folder, ['rev-parse', '--show-toplevel']).replace(/\n$/, ''));
  for (const file of simulations) requireVisible(root, file);
  const revision = requested ?? findDefaultRevision(root);
  const commit = findMergeBase(root, revision);
  addPublicNames([revision, commit]);
  return { revision, commit, root, files: listChangedFiles(root, commit) };
}

function requireVisible(root: string, file: string): void {
  const path = relative(root, realpathSync(file));
  if (/^\.\.[\\/]/.test(path) || isAbsolute(path))
    throw new CommandError(`--changed: ${file} is outside the git repository ${root}`);
  if (runGit(root, ['check-ignore', '--quiet', '--', path]).status === 0)
    throw new CommandError(`--changed: git ignores ${path}, so it cannot tell what has changed`);
}

function findDefaultRevision(root: string): string {
  const target = TARGET_VARIABLES.map((name) => process.env[name] ?? '').find(Boolean);
  if (target !== undefined) return `origin/${target}`;
  const branch = DEFAULT_BRANCHES.find((name) => resolveCommit(root, name) !== null);
  if (branch !== undefined) return branch;
  throw createHistoryError(
    root,
    `--changed found no default branch (${DEFAULT_BRANCHES.join(', ')})`,
    'Name a revision, as in --changed origin/develop',
  );
}

function findMergeBase(root: string, revision: string): string {
  const commit = resolveCommit(root, revision);
  if (commit === null)
    throw createHistoryError(
      root,
      `--changed ${revision}: git has no such commit`,
      'Name a branch, tag or commit that has been fetched. Scenarios go before --changed',
    );
  const { status, stdout } = runGit(root, ['merge-base', commit, 'HEAD']);
  if (status === 0) return stdout.trim();
  throw createHistoryError(
    root,
    `--changed ${revision}: it has no common ancestor with HEAD`,
    'Name the branch that this one started from',
  );
}

/** Only this function passes the user's text to git, and never text that looks like an option. */
function resolveCommit(root: string, revision: string): string | null {
  if (revision === '' || revision.startsWith('-')) return null;
  const { status, stdout } = runGit(root, ['rev-parse', '--verify', `${revision}^{commit}`]);
  return status === 0 && /^[0-9a-f]+\n$/.test(stdout) ? stdout.trim() : null;
}

function createHistoryError(root: string, problem: string, hint: string): CommandError {
  const isShallow = readGit(root, ['rev-parse', '--is-shallow-repository']).trim() === 'true';
  return new CommandError(`${problem}. ${isShallow ? FETCH_HINT : hint}`);
}

/** With `-z`, git separates fields with NUL and does not quote paths. */
function listChangedFiles(root: string, commit: string): ChangedFile[] {
  const list = (command: string, ...args: string[]): string[] =>
    readGit(root, [command, '-z', ...args])
      .split('\0')
      .slice(0, -1);
  const fields = list('diff', '--name-status', '-M', '--ignore-submodules=none', commit, '--');
  const files: ChangedFile[] = [];
  for (let index = 0; index < fields.length;) {
    const [status, path] = [fields[index++]!, fields[index++]!];
    files.push(status.startsWith('R') ? { path: fields[index++]!, renamedFrom: path } : { path });
  }
  const untracked = list('ls-files', '--others', '--exclude-standard')
    .filter((path) => !GENERATED.test(path))
    .map((path) => ({ path, isUntracked: true }));
  return [...files, ...untracked];
}

function readGit(folder: string, args: readonly string[]): string {
  const { status, stdout, stderr } = runGit(folder, args);
  if (status === 0) return stdout;
  throw new CommandError(
    `--changed needs a git repository, but \`git ${args[0]!}\` failed in ${folder}: ${stderr.trim()}`,
  );
}

function runGit(
  folder: string,
  args: readonly string[],
): { readonly status: number | null; readonly stdout: string; readonly stderr: string } {
  const result = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: Infinity });
  if (result.error === undefined) return result;
  const isMissing = (result.error as NodeJS.ErrnoException).code === 'ENOENT';
  throw new CommandError(
    `--changed needs git, which ${isMissing ? 'is not installed or not on the PATH' : `could not be started: ${result.error.message}`}`,
  );
}
