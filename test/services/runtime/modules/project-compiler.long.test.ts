import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { describe, expect, it } from 'vitest';

import { packagePath } from '../../../../src/util/package-paths.ts';
import { matchMessage } from '../../../message.ts';
import { graphWith, write } from './compare.ts';
import { createProject, linkTo, loadResult } from './temporary-project.ts';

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

describe.each([['7', 'test/packages/node_modules/typescript']])('TypeScript %s', (_, folder) => {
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
