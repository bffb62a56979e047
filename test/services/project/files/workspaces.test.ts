import { symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';

import { listWorkspaces } from '../../../../src/services/project/files/workspaces.ts';
import { createProject, type Files } from '../inspect/project-folder.ts';

const FOLDERS = [
  'apps/api',
  'apps/api-v2',
  'apps/web',
  'apps/web/test',
  'apps/.cache',
  'apps/api/node_modules/pg',
  'libs/db',
];

function list(files: Files): string {
  const manifests = FOLDERS.map((folder) => [`${folder}/package.json`, {}] as const);
  const root = createProject({ ...Object.fromEntries(manifests), 'apps/docs/a.md': '', ...files });
  symlinkSync('db', join(root, 'libs/link'));
  return listWorkspaces(root)
    .map((folder) => relative(root, folder))
    .join(' ');
}

test.each<[unknown, string]>([
  [['apps/*'], 'apps/api apps/api-v2 apps/web'],
  [['apps/**'], 'apps/api apps/api-v2 apps/web apps/web/test'],
  [['libs/db', './apps/{web,api}/', 'apps/api'], 'libs/db apps/api apps/web'],
  [['apps/[w]e?'], 'apps/web'],
  [['apps/**', '!apps/web'], 'apps/api apps/api-v2 apps/web/test'],
  [['!apps/api*', 'apps/*'], 'apps/web'],
  [['apps/**', '!**/test/**'], 'apps/api apps/api-v2 apps/web'],
  [['apps/a*', '!apps/api', 'apps/api'], 'apps/api-v2 apps/api'],
  [['libs/*'], 'libs/db libs/link'],
  [['apps', 'missing/*'], ''],
  [{ packages: ['libs/db'], nohoist: ['**/pg'] }, 'libs/db'],
])('lists the workspaces of %j', (workspaces, expected) => {
  expect(list({ 'package.json': { workspaces } })).toBe(expected);
});

test.each([
  ['packages: ["apps/{api,web}", "!apps/web"] # not "libs/*"', 'apps/api'],
  ['shared: &all\n  - apps/web\npackages: *all\ncatalog:\n  pg: 8', 'apps/web'],
  ['onlyBuiltDependencies: [esbuild]', ''],
])('reads pnpm-workspace.yaml as YAML: %j', (text, expected) => {
  expect(list({ 'pnpm-workspace.yaml': text })).toBe(expected);
});
