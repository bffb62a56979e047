import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';

import { readGitChanges } from '../../src/cli/inputs/git-changes.ts';
import { matchMessage } from '../message.ts';
import { commit, git, NEEDS_GIT, writeFiles } from '../support/git.ts';

describe('readGitChanges', NEEDS_GIT, () => {
  let folder: string;
  let root: string;
  let base: string;
  const read = (revision: string | null, from = root) => readGitChanges(revision, [], from);

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'splitbrain-git-')));
    root = join(folder, 'repository');
    mkdirSync(root);
    vi.stubEnv('GITHUB_BASE_REF', '');
    vi.stubEnv('CI_MERGE_REQUEST_TARGET_BRANCH_NAME', '');
    vi.stubEnv('GIT_CEILING_DIRECTORIES', realpathSync(tmpdir()));
    git(root, 'init', '--initial-branch', 'main');
    base = commit(root, {
      '.gitignore': 'dist\n',
      'app/old.js': 'old',
      'app/staged.js': 'staged',
      'app/unstaged.js': 'unstaged',
      'deleted.js': 'deleted',
    });
    git(root, 'switch', '--create', 'feature');
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  it('lists every kind of change in the whole repository, also from a subfolder', () => {
    git(root, 'config', 'diff.relative', 'true');
    commit(root, { 'app/größe "1".js': 'committed' });
    git(root, 'mv', 'app/old.js', 'app/new name.js');
    writeFiles(root, { 'app/staged.js': '1' });
    git(root, 'add', '--all');
    rmSync(join(root, 'deleted.js'));
    writeFiles(root, {
      'app/unstaged.js': '2',
      'lib/订单.js': '',
      'app/dist/built.js': '',
      'app/.splitbrain/run.json': '',
      'app/node_modules/pg/index.js': '',
    });
    expect(read('main', join(root, 'app'))).toEqual({
      revision: 'main',
      commit: base,
      root,
      files: [
        { path: 'app/größe "1".js' },
        { path: 'app/new name.js', renamedFrom: 'app/old.js' },
        { path: 'app/staged.js' },
        { path: 'app/unstaged.js' },
        { path: 'deleted.js' },
        { path: 'lib/订单.js', isUntracked: true },
      ],
    });
  });

  it('compares with the merge base, not with later commits of the revision', () => {
    git(root, 'switch', 'main');
    commit(root, { 'theirs.js': 'theirs' });
    git(root, 'switch', 'feature');
    commit(root, { 'ours.js': 'ours' });
    expect(read('main')).toMatchObject({ commit: base, files: [{ path: 'ours.js' }] });
  });

  it('defaults to the target of the pull request, then the remote, then a local branch', () => {
    expect(read(null).revision).toBe('main');
    git(root, 'update-ref', 'refs/remotes/origin/main', base);
    git(root, 'update-ref', 'refs/remotes/origin/release', base);
    expect(read(null).revision).toBe('origin/main');
    vi.stubEnv('GITHUB_BASE_REF', 'release');
    expect(read(null).revision).toBe('origin/release');
    vi.stubEnv('GITHUB_BASE_REF', 'unfetched');
    expect(() => read(null)).toThrow(matchMessage('origin/unfetched'));
  });

  it('asks for a revision if there is no default branch', () => {
    git(root, 'branch', '--move', 'main', 'trunk');
    expect(() => read(null)).toThrow(matchMessage('--changed', 'origin/HEAD'));
  });

  it.each(['nowhere', 'main..HEAD', '--output=file', 'main; touch file'])(
    'rejects the revision "%s"',
    (revision) => {
      const before = readdirSync(root);
      expect(() => read(revision)).toThrow(`--changed ${revision}: `);
      expect(readdirSync(root)).toEqual(before);
    },
  );

  it('rejects a revision without a common ancestor', () => {
    git(root, 'switch', '--orphan', 'unrelated');
    commit(root, { 'other.js': '' });
    expect(() => read('main')).toThrow(matchMessage('main', 'HEAD'));
  });

  it('says how to fetch the history that a shallow clone lacks', () => {
    commit(root, { 'ours.js': '' });
    const clone = join(folder, 'clone');
    git(folder, 'clone', '--depth', '1', pathToFileURL(root).href, clone);
    expect(() => read('origin/main', clone)).toThrow(matchMessage('fetch-depth: 0'));
    git(clone, 'fetch', '--depth', '1', 'origin', 'main:refs/remotes/origin/main');
    expect(() => read('origin/main', clone)).toThrow(matchMessage('HEAD', 'fetch-depth: 0'));
  });

  it('rejects a simulation whose changes git cannot see', () => {
    writeFiles(folder, { 'outside.mjs': '', 'repository/dist/ignored.mjs': '' });
    for (const file of ['outside.mjs', 'repository/dist/ignored.mjs'])
      expect(() => readGitChanges('main', [join(folder, file)], root)).toThrow(
        file.replace('repository/', ''),
      );
  });

  it('needs a repository and git', () => {
    expect(() => read('main', folder)).toThrow('git rev-parse');
    vi.stubEnv('PATH', folder);
    expect(() => read('main')).toThrow(matchMessage('git', 'PATH'));
  });
});
