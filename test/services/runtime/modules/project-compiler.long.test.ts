import { execFile } from 'node:child_process';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { describe, expect, it } from 'vitest';

import { packagePath } from '../../../../src/util/package-paths.ts';
import { matchMessage } from '../../../message.ts';
import { graphWith, write } from './compare.ts';
import { createProject, linkTo, loadResult, WITH_TYPESCRIPT } from './temporary-project.ts';

const METADATA = {
  'tsconfig.json': {
    compilerOptions: {
      target: 'ES2021',
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
      paths: { '@/*': ['./*'] },
    },
  },
  'status.ts': "export enum Status { Open = 'open' }",
  'unused.ts': '@broken class {',
  'main.ts': `import { Status } from '@/status';
    export const result: unknown[] = [];
    const Column = (..._: unknown[]) => {};
    class Order {
      @Column status: Status;
      fail() { throw new Error('no'); }
    }
    result.push(Object.keys(new Order()));`,
};

/** Returns the name of each type in the metadata, and the keys of an instance. */
function loadMetadata(root: string): unknown[] {
  const types: string[] = [];
  const metadata = (_: string, type: { name: string }): void => {
    types.push(type.name);
  };
  const loaded = graphWith({ Reflect: { metadata } }).start(join(root, 'main.ts'));
  return [...types, ...(loaded as { result: unknown[] }).result];
}

function listCache(root: string): string[] {
  const folder = join(root, 'node_modules/.cache/splitbrain');
  return readdirSync(folder).map((name) => join(folder, name));
}

describe.each([
  ['6', 'node_modules/typescript'],
  ['7', 'test/packages/node_modules/typescript'],
])('TypeScript %s', (_, folder) => {
  const compiler = { 'node_modules/typescript': linkTo(packagePath(folder)) };

  it('derives metadata from imported types, and compiles again only after a change', () => {
    const root = createProject({ ...compiler, ...METADATA });
    expect(loadMetadata(root)).toEqual(['String', []]);
    const { ino } = statSync(listCache(root)[0]!);
    expect(loadMetadata(root)).toEqual(['String', []]);
    expect(listCache(root).map((file) => statSync(file).ino)).toEqual([ino]);
    expect(() => loadResult(root, 'unused.ts')).toThrow(matchMessage('unused.ts:1'));
    write(join(root, 'status.ts'), 'export enum Status { Open }');
    expect(loadMetadata(root)).toEqual(['Number', []]);
  });

  it('compiles standard decorators, namespaces and ambient enums', () => {
    const root = createProject({
      ...compiler,
      'package.json': { type: 'module' },
      'main.ts': `const twice = (method: () => number, _: unknown) => () => method() * 2;
        declare const enum Size { Small = 3 }
        namespace Shop { export class Cart { @twice count() { return Size.Small; } } }
        export const result = new Shop.Cart().count();`,
    });
    expect(loadResult(root)).toBe(6);
  });
});

it('TypeScript 3.8 passes descriptors to decorators, and extends built-in classes', () => {
  const root = createProject({
    'node_modules/typescript': linkTo(packagePath('test/packages/node_modules/typescript-3')),
    'tsconfig.json': { compilerOptions: { target: 'ES2017', experimentalDecorators: true } },
    'main.ts': `export const result: unknown[] = [];
      const Get = (_: unknown, __: string, { value }: PropertyDescriptor) => void result.push(value());
      class Routes extends Map { @Get list() { return 'listed'; } }
      result.push(new Routes().size);`,
  });
  expect(loadResult(root)).toEqual(['listed', 0]);
});

it.each([
  ['with TypeScript 3.8', '@Service'],
  ['without a compiler', ''],
])('every form of import works for a CommonJS function or instance %s', (_, decorator) => {
  const root = createProject({
    'node_modules/typescript': linkTo(packagePath('test/packages/node_modules/typescript-3')),
    'tsconfig.json': { compilerOptions: { target: 'ES2017', experimentalDecorators: true } },
    'double.js': 'module.exports = (n) => 2 * n; module.exports.three = 3;',
    'counter.js': 'module.exports = new (class { n = 0; next() { return ++this.n; } })();',
    'main.ts': `import * as counter from './counter';
      import * as callable from './double';
      import * as wrapped from './double';
      import double, { three } from './double';
      const Service = (_: unknown) => undefined;
      ${decorator} class App {}
      export const result = [callable(1), wrapped.default(2), double(three), counter.next(), counter.next()];`,
  });
  expect(loadResult(root)).toEqual([2, 4, 6, 1, 2]);
});

it('a changed config or a damaged cache compiles again, even if the cache cannot be written', () => {
  const root = createProject({ ...WITH_TYPESCRIPT, ...METADATA });
  const configure = (options: object): void => {
    const compilerOptions = { paths: { '@/*': ['./*'] }, experimentalDecorators: true, ...options };
    write(join(root, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
  };
  configure({ useDefineForClassFields: false });
  expect(loadMetadata(root)).toEqual([[]]);
  write(listCache(root)[0]!, '{"inputs":');
  expect(loadMetadata(root)).toEqual([[]]);
  configure({ useDefineForClassFields: true });
  rmSync(join(root, 'node_modules/.cache'), { recursive: true });
  // Permissions would not stop root.
  write(join(root, 'node_modules/.cache'), 'a file');
  expect(loadMetadata(root)).toEqual([['status']]);
});

it('a simulation file and its service load the same project with different configs', async () => {
  const root = createProject({
    ...WITH_TYPESCRIPT,
    'package.json': { type: 'module' },
    'build.json': { compilerOptions: { paths: { '#port': ['./port.ts'], '@/*': ['./*'] } } },
    'tsconfig.json': { compilerOptions: { paths: { '@/*': ['./*'] } } },
    'port.ts': 'export namespace Api { export const port = 3000; }',
    'server.ts': `import { createServer } from 'node:http';
      import { Api } from '#port';
      createServer((_, response) => response.end()).listen(Api.port);`,
    'api.sim.ts': `import { simulation } from 'splitbrain';
      import { Api } from '@/port';
      export default simulation({
        name: 'api',
        duration: '1s',
        services: { api: { entry: 'server.ts', env: { TSX_TSCONFIG_PATH: 'build.json' } } },
        async client({ wait }) {
          await wait('100ms');
          await fetch('http://api:' + Api.port);
        },
      });`,
  });
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [packagePath('bin/splitbrain.js'), 'run', 'api.sim.ts', '--set', 'faults=none'],
    { cwd: root },
  );
  expect(stdout).toContain('1 passed');
  expect(listCache(root).filter((file) => !file.endsWith('.json'))).toEqual([]);
});
