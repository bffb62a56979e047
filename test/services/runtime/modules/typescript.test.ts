import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { describe, expect, it } from 'vitest';

import { findFeature } from '../../../../src/services/runtime/modules/typescript/features.ts';
import { matchMessage } from '../../../message.ts';
import { createProject, linkTo, loadResult, type ProjectFiles } from './temporary-project.ts';

const run = (files: ProjectFiles, entry?: string): unknown =>
  loadResult(createProject(files), entry);
const exporting = (value: string): string => `export const result = '${value}';`;
const forwarding = (specifier: string): string => `export { result } from '${specifier}';`;
const withPaths = (paths: object, more: object = {}): object => ({
  compilerOptions: { paths, ...more },
});

describe.each(['module', 'commonjs'])('in a package of type %s', (type) => {
  const manifest = { 'package.json': { type } };

  it('resolves paths, baseUrl, directories and output extensions', () => {
    const result = run({
      ...manifest,
      'tsconfig.json': withPaths(
        { '@/*': ['none/*', 'wrong/*'], '@/lib/*': ['none/*', 'lib/*'], exact: ['lib/a.ts'] },
        { baseUrl: 'app' },
      ),
      'app/lib/a.ts': exporting('a'),
      'app/wrong/lib/a.ts': exporting('wrong'),
      'app/lib/b/index.ts': exporting('b'),
      'node_modules/exact/index.js': "exports.result = 'package';",
      'main.ts': ['@/lib/a', '@/lib/a.js', '@/lib/b', 'exact', 'lib/b', './app/lib/b']
        .map((specifier, index) => `import { result as r${index} } from '${specifier}';`)
        .join('\n')
        .concat('export const result = [r0, r1, r2, r3, r4, r5].join("");'),
    });
    expect(result).toBe('aababb');
  });

  it('runs const enums, re-exported types and files without exports', () => {
    const result = run({
      ...manifest,
      'kinds.ts': 'export const enum Kind { A = 2 }\nexport interface Row {}',
      'index.ts': "export { Kind, Row } from './kinds';",
      'empty.ts': 'export {};',
      'main.ts': "import './empty'; import { Kind } from '.'; export const result = Kind.A;",
    });
    expect(result).toBe(2);
  });

  it('loads a linked package from its TypeScript source', () => {
    const result = run({
      ...manifest,
      'packages/a/index.ts': exporting('a'),
      'packages/b/package.json': { exports: './src/b.js' },
      'packages/b/src/b.ts': exporting('b'),
      'node_modules/a': linkTo('../packages/a'),
      'node_modules/b': linkTo('../packages/b'),
      'main.ts': `import * as a from 'a'; import * as b from 'b';
        export const result = a.result + b.result;`,
    });
    expect(result).toBe('ab');
  });

  it('reports a missing module at its import', () => {
    const load = (): unknown => run({ ...manifest, 'main.ts': `\n${forwarding('./none')}` });
    const stack = expect.stringMatching(/\n {4}at [^\n]*main\.ts:2:24$/) as unknown;
    expect(load).toThrow(expect.objectContaining({ stack }));
  });

  it.each([
    ['an alias', '@lib/none', /"paths".*lib\/none/],
    ['an undefined alias', '~/none', /path alias/],
    ['a directory of the project', 'packages/none', /path alias/],
    ['a linked package that is not built', '@shop/db', /local package.*packages\/db/],
    ['a linked package with exports', '@shop/mail', /Build that package/],
    ['a workspace package that is not linked', 'queue', /not linked/],
    ['a listed dependency', 'listed', /lists listed/],
  ])('does not suggest installing %s', (_, specifier, hint) => {
    const root = createProject({
      'package.json': { type, workspaces: ['packages/*'], dependencies: { listed: '1' } },
      'tsconfig.json': withPaths({ '@lib/*': ['./lib/*'] }),
      'packages/db/package.json': { name: '@shop/db', main: 'dist/index.js' },
      'packages/mail/package.json': { name: '@shop/mail', exports: './dist/index.js' },
      'packages/queue/package.json': { name: 'queue' },
      'node_modules/@shop/db': linkTo('../../packages/db'),
      'node_modules/@shop/mail': linkTo('../../packages/mail'),
      'main.ts': forwarding(specifier),
    });
    expect(() => loadResult(root)).toThrow(hint);
    expect(() => loadResult(root)).not.toThrow(/npm install/);
  });
});

describe('tsconfig.json', () => {
  const sources = { 'lib/a.ts': exporting('a'), 'app/main.ts': forwarding('@lib/a') };
  const aliases = withPaths({ '@lib/*': ['./lib/*'] });

  it.each<[string, ProjectFiles]>([
    ['extend a file', { 'base.json': aliases, 'app/tsconfig.json': { extends: ['../base'] } }],
    [
      'extend a package',
      {
        'node_modules/@my/config/package.json': { exports: { './*': './configs/*.json' } },
        'node_modules/@my/config/configs/node.json': withPaths({
          '@lib/*': ['${configDir}/../lib/*'],
        }),
        'app/tsconfig.json': { extends: '@my/config/node' },
      },
    ],
    [
      'refer to other configs',
      {
        'tsconfig.json': { files: [], references: [{ path: './a.json' }, { path: './b.json' }] },
        'a.json': { include: ['test'] },
        'b.json': { ...aliases, include: ['app/**/*.ts'] },
      },
    ],
    ['be below the one with the aliases', { 'tsconfig.json': aliases, 'app/tsconfig.json': '' }],
    [
      'have a BOM, comments and trailing commas',
      {
        'tsconfig.json':
          '\uFEFF// a\r\n{ "compilerOptions": { /* b */ "paths": { "@lib/*": [".\\\\lib\\\\*",], }, }, } // c',
      },
    ],
  ])('can %s', (_, files) => {
    expect(run({ ...sources, ...files }, 'app/main.ts')).toBe('a');
  });

  it('and sources can be UTF-16', () => {
    const root = createProject(sources);
    writeFileSync(join(root, 'tsconfig.json'), `\uFEFF${JSON.stringify(aliases)}`, 'utf16le');
    writeFileSync(join(root, 'lib/a.ts'), `\uFEFF${exporting('ä')}`, 'utf16le');
    expect(loadResult(root, 'app/main.ts')).toBe('ä');
  });

  it.each([
    ['a missing comma', '{\n"a": 1\n"b": 2 }', 'tsconfig.json:3'],
    ['a missing base', '{\n"extends": "@my/none" }', 'tsconfig.json:2'],
    ['a cycle', '{\n"extends": "./tsconfig" }', 'tsconfig.json:2'],
  ])('with %s is reported only if a file depends on it', (_, text, place) => {
    const root = createProject({ ...sources, 'tsconfig.json': text });
    expect(loadResult(root, 'lib/a.ts')).toBe('a');
    expect(() => loadResult(root, 'app/main.ts')).toThrow(matchMessage(place));
  });

  it('decides whether class fields are assigned after parameter properties', () => {
    const main = `class A { b = this.a + 1; c?: number; constructor(private a: number) {} }
      export const result = { ...new A(1) };`;
    const config = { compilerOptions: { target: 'ES2020' } };
    expect(run({ 'tsconfig.json': config, 'main.ts': main })).toStrictEqual({ a: 1, b: 2 });
  });
});

describe('TypeScript in a CommonJS package', () => {
  it('runs the statements between its imports in order', () => {
    const result = run({
      'env.ts': 'export const env: string[] = [];',
      'db.ts': "import { env } from './env'; export const url = env[0];",
      'main.ts': `import { env } from './env'; env.push('set');
        import { url } from './db'; export const result = url;`,
    });
    expect(result).toBe('set');
  });

  it('sees undefined exports in an import cycle', () => {
    const result = run({
      'b.ts': "import { A } from './main'; export const seen = [A];",
      'main.ts': "import { seen } from './b'; export class A {} export const result = seen;",
    });
    expect(result).toEqual([undefined]);
  });
});

it('a syntax error names the file, the line and the fix', () => {
  expect(() => run({ 'main.ts': 'let a = 1;\nlet b: = 2;' })).toThrow(
    matchMessage('main.ts:2', 'tsc --noEmit'),
  );
});

it('decorators without a compiler name the file, the line and the fix', () => {
  expect(() => run({ 'main.ts': '\n\n@Injectable()\nclass A {}' })).toThrow(
    matchMessage('main.ts:3', 'Decorators', '--save-dev typescript'),
  );
});

it.each([
  ['class A { constructor(@Inject(B) b) {} }', 'Decorators'],
  ['export @sealed class A {}', 'Decorators'],
  ['class A { accessor b = 1 }', 'Auto-accessors'],
  ['export namespace A.B { export const c = 1; }', 'Namespaces that contain values'],
  ['/** @param a */ const b = `\n @key(c)` + " @d"; // @e', undefined],
  ['namespace A { export type B = 1; } const c = 1;', undefined],
  ['declare global {\n namespace Express { const a: 1; }\n}', undefined],
  ['const accessor = 1; for (const accessor of b);', undefined],
])('in %j, the compiler is needed for: %s', (source, name) => {
  expect(findFeature(source, false)?.name).toBe(name);
});

it.each([
  ['ts-node/register', 'ts-node/register/index.js'],
  ['ts-node/register/transpile-only', 'ts-node/register/transpile-only.js'],
  ['tsx/cjs', 'tsx/dist/cjs/index.cjs'],
])('compiles TypeScript itself after require(%j)', (specifier, file) => {
  const files = {
    'node_modules/tsx/package.json': { exports: { './cjs': './dist/cjs/index.cjs' } },
    [`node_modules/${file}`]: "throw new Error('the real compiler was loaded');",
    'src/main.ts': exporting('compiled'),
    'index.js': `require('${specifier}');
      exports.result = [require('./src/main').result, '.ts' in require.extensions];`,
  };
  expect(run(files, 'index.js')).toEqual(['compiled', true]);
});
