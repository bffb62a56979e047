import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, it } from 'vitest';

import { packagePath } from '../../../../src/util/package-paths.ts';
import { createProject, loadResult, type ProjectFiles } from './temporary-project.ts';
const LIBRARIES = ['a', 'b', 'c'];
const compilerOptions = {
  target: 'ES2021',
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
};

/** The real compiler, behind a module that counts the processes that load it. */
const COUNTING_COMPILER = {
  'starts.txt': '',
  'node_modules/typescript/package.json': { version: '6.0.0' },
  'node_modules/typescript/index.js': `
    require('node:fs').appendFileSync(__dirname + '/../../starts.txt', 'x');
    module.exports = require(${JSON.stringify(packagePath('node_modules/typescript'))});`,
};

const countStarts = (root: string): number => readFileSync(join(root, 'starts.txt')).length;

const decorated = (name: string): string =>
  `const Injectable = (_: object) => {};\n@Injectable export class ${name} {}`;

const forEach = (names: string[], create: (name: string) => ProjectFiles): ProjectFiles =>
  Object.assign({}, ...names.map(create)) as ProjectFiles;

it.each([['outside the directory of their config', 'libs/*.ts']])(
  'files %s are compiled together, even if their paths are computed',
  (_, pattern) => {
    const root = createProject({
      ...COUNTING_COMPILER,
      'package.json': {},
      'tsconfig.json': { files: [], references: [{ path: './app' }] },
      'app/tsconfig.json': { compilerOptions, include: ['.', '../libs'] },
      ...forEach(LIBRARIES, (name) => ({ [pattern.replace('*', name)]: decorated(name) })),
      'main.ts': `export const result = ${JSON.stringify(LIBRARIES)}.map(
      (name) => require('./${pattern}'.replace('*', name))[name].name);`,
    });
    expect(loadResult(root)).toEqual(LIBRARIES);
    expect(countStarts(root)).toBe(1);
  },
);
