import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { expect, it } from 'vitest';

import { packagePath } from '../../../../src/util/package-paths.ts';
import { createProject, loadResult, type ProjectFiles } from './temporary-project.ts';

const APPS = ['orders', 'stock', 'mail'];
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

/** Responds with its libraries, and with the metadata of a global type that each app declares. */
const createApp = (app: string, toSpecifier: (library: string) => string): ProjectFiles => ({
  [`apps/${app}/src/id.d.ts`]: `type Id = ${app === 'stock' ? 'number' : 'string'};`,
  [`apps/${app}/src/main.ts`]: `import { createServer } from 'node:http';
    ${LIBRARIES.map((name) => `import { ${name} } from '${toSpecifier(name)}';`).join('\n')}
    const names = [a.name, b.name, c.name];
    Object.assign(Reflect, { metadata: (_: string, type: Function) => void names.push(type.name) });
    const Column = (..._: unknown[]) => {};
    class Row { @Column id: Id; }
    createServer((_, response) => response.end(names.join())).listen(3000);`,
});

const createSimulation = (toService: (app: string) => object): ProjectFiles => ({
  'splitbrain.sim.mjs': `import assert from 'node:assert/strict';
    import { simulation } from 'splitbrain';
    export default simulation({
      name: 'monorepo',
      duration: '1s',
      faults: [],
      services: ${JSON.stringify(forEach(APPS, (app) => ({ [app]: toService(app) })))},
      async client({ http }) {
        assert.equal((await http.get('orders', '/')).body, 'a,b,c,String');
        assert.equal((await http.get('stock', '/')).body, 'a,b,c,Number');
        assert.equal((await http.get('mail', '/')).body, 'a,b,c,String');
      },
    });`,
});

const NEST_MONOREPO = {
  'package.json': {},
  'tsconfig.json': { compilerOptions: { ...compilerOptions, paths: { '@app/*': ['./libs/*'] } } },
  'nest-cli.json': {
    projects: forEach(APPS, (app) => ({
      [app]: {
        sourceRoot: `apps/${app}/src`,
        compilerOptions: { tsConfigPath: `apps/${app}/tsconfig.app.json` },
      },
    })),
  },
  ...forEach(LIBRARIES, (name) => ({ [`libs/${name}/index.ts`]: decorated(name) })),
  ...forEach(APPS, (app) => ({
    [`apps/${app}/tsconfig.app.json`]: { extends: '../../tsconfig.json', include: ['src'] },
    ...createApp(app, (name) => `@app/${name}`),
  })),
  ...createSimulation((app) => ({ command: `nest start ${app}` })),
};

it('a monorepo starts one compiler for all workers, and none with a warm cache', async () => {
  const root = createProject({ ...COUNTING_COMPILER, ...NEST_MONOREPO });
  const run = async (command: string): Promise<string> => {
    const args = [packagePath('bin/splitbrain.js'), ...command.split(' ')];
    return (await promisify(execFile)(process.execPath, args, { cwd: root })).stdout;
  };
  expect(await run('fuzz --seeds 2 --workers 2')).toContain('2 passed');
  expect(countStarts(root)).toBe(1);
  expect(await run('run')).toContain('1 passed');
  expect(countStarts(root)).toBe(1);
});

it.each([
  ['outside the directory of their config', 'libs/*.ts'],
  ['in a hidden directory', 'app/.generated/*.ts'],
  ['named like tests', 'app/*/unit.spec.ts'],
])('files %s are compiled together, even if their paths are computed', (_, pattern) => {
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
});
