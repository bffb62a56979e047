import { join, relative } from 'node:path';

import { expect, it } from 'vitest';

import { createHostProject } from '../../../src/services/node-internals/fs/host-project.ts';
import { listProjectFolders } from '../../../src/services/runtime/project-folders.ts';
import { createProject, linkTo, type ProjectFiles } from './modules/temporary-project.ts';

const APP = { 'repo/api/package.json': {}, 'other/package.json': {} };

it.each<[string, ProjectFiles, string[]]>([
  ['only its own directory', {}, ['repo/api']],
  ['hoisted packages', { 'repo/node_modules/a/x': '' }, ['repo/api', 'repo/node_modules']],
  ['an npm workspace', { 'repo/package.json': { workspaces: ['api'] } }, ['repo']],
  ['a pnpm workspace', { 'repo/pnpm-workspace.yaml': '' }, ['repo']],
  [
    'a linked package',
    { 'repo/api/node_modules/@my/a': linkTo('../../../../other') },
    ['other', 'repo/api'],
  ],
  [
    'packages in a store, and their dependencies',
    {
      'repo/api/node_modules/a': linkTo('../../../store/a@1/node_modules/a'),
      'store/a@1/node_modules/a/x': '',
      'store/a@1/node_modules/b': linkTo('../../b@1/node_modules/b'),
      'store/b@1/node_modules/b/x': '',
    },
    ['repo/api', 'store/a@1/node_modules', 'store/b@1/node_modules'],
  ],
])('a service can read %s', (_, files, expected) => {
  const root = createProject({ ...APP, ...files });
  const folders = listProjectFolders(join(root, 'repo/api'), [])
    .map((folder) => relative(root, folder))
    .filter((folder) => !folder.startsWith('..'));
  expect(folders.sort()).toEqual(expected);
});

it('a service can read its own package outside the working directory', () => {
  const root = createProject(APP);
  const programs = [{ entry: join(root, 'other/src/main.js') }];
  expect(listProjectFolders(join(root, 'repo/api'), programs)).toContain(join(root, 'other'));
});

it('a service does not see build caches', () => {
  const root = createProject({ 'node_modules/.cache/a': '', 'node_modules/b/c': '' });
  const entries = createHostProject([root]).entriesOf(join(root, 'node_modules'));
  expect(entries).toEqual([{ name: 'b', kind: 'folder' }]);
});
