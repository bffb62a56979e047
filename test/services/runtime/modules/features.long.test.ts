import { expect, it } from 'vitest';

import { ON_RECENT_NODE } from '../../../support/skip.ts';
import { type ModuleCase, runBoth } from './compare.ts';

const toName = (text: string): number[] => [text.length, ...Buffer.from(text)];
const toSection = (id: number, items: readonly number[][]): number[] => [
  id,
  items.flat().length + 1,
  items.length,
  ...items.flat(),
];

/** A module that imports the function `next` from `from`, and exports it with the global `size`. */
function createWasm(from: string, exported = 'next'): Uint8Array {
  return Uint8Array.from([
    ...Buffer.from('\0asm\x01\0\0\0'),
    ...toSection(1, [[0x60, 1, 0x7f, 1, 0x7f]]),
    ...toSection(2, [[...toName(from), ...toName('next'), 0, 0]]),
    ...toSection(6, [[0x7f, 0, 0x41, 7, 0x0b]]),
    ...toSection(7, [
      [...toName(exported), 0, 0],
      [...toName('size'), 3, 0],
    ]),
  ]);
}

/** Logs the outcome of `require()` and `import()` for each specifier. A query avoids a cached error. */
const tryEach = (specifiers: readonly string[]): string => `
  import { createRequire } from 'node:module';
  for (const name of ${JSON.stringify(specifiers)}) {
    try { log({ ...createRequire(import.meta.url)(name) }) } catch (error) { log(error.name, error.code) }
    await import(name + (name.endsWith('.ts') ? '?again' : '')).then((all) => log(name, { ...all }), (error) => log(name, error.name, error.code));
  }`;

const RESOURCE = `export const open = (name) => ({
  [Symbol.dispose]() { log('closed', name) },
  async [Symbol.asyncDispose]() { await null; log('closed later', name) },
})`;

const CASES: Readonly<Record<string, ModuleCase>> = {
  '`using` and `await using`': {
    'main.mjs': `
      import { open } from './open.mjs';
      import { kept } from './exported.mjs';
      import './common.cjs';
      import './typed.mts';
      await using first = open('first'), second = open('second');
      using third = open('third');
      { await using open = null; log(open) }
      for (using each of [open('a'), open('b')]) log('body');
      outer: inner: for await (await using each of [open('c'), open('d')]) continue outer;
      for (await using each = open('e'); ; ) break;
      log(typeof kept);
      for (const file of ['./suppressed.mjs', './detected.js', './case.mjs'])
        await import(file).catch((error) => log(error.name, error.error, error.suppressed));
      await (await import('./common.cjs')).loaded;`,
    'open.mjs': RESOURCE,
    'exported.mjs': `import { open } from './open.mjs'; await using kept = open('kept'), local = (open('local')),\nother = open('other'); export { kept, other }`,
    'common.cjs': `using one = require('./open.mjs').open('common'); exports.loaded = import('./open.mjs')`,
    'typed.mts': `import { open } from './open.mjs'; await using one: object = open('typed')`,
    'suppressed.mjs': `await using one = { [Symbol.dispose]() { throw 'second' } }; throw 'first'`,
    'detected.js': `await using one = null; log(typeof require)`,
    'case.mjs': `switch (1) { case 1: using one = null }`,
  },
  'a module with top-level await starts without a delay, and cannot be required': {
    'main.mjs': `
      import './queues.mjs'; import './waits.mjs'; import './after.mjs';
      import { createRequire } from 'node:module';
      for (const file of ['./waits.mjs', './later.mjs'])
        try { createRequire(import.meta.url)(file) } catch (error) { log(error.code) }
      await Promise.all([import('./later.mjs'), import('./later.mjs')]);`,
    'queues.mjs': `Promise.resolve().then(() => log('job'))`,
    'waits.mjs': `log('before'); await null; log('resumed')`,
    'after.mjs': `log('after')`,
    'later.mjs': `log('later'); await using none = null`,
  },
  'import.meta': {
    'main.mjs': `
      import inline from 'data:text/javascript,export default import.meta';
      for (const meta of [import.meta, inline]) {
        log(Reflect.ownKeys(meta), Object.getPrototypeOf(meta), meta.main, meta.env, meta.resolve.length);
        log(Object.values(Object.getOwnPropertyDescriptors(meta)).map(({ value, ...rest }) => rest));
        for (const name of ['./', '../x', '/x?a#b', 'fs', 'node:none', 'https://a.test/b/../c', 'none', '#a'])
          try { log(meta.resolve(name)) } catch (error) { log(error.code) }
      }`,
  },
  'WebAssembly and source phase imports': {
    'main.mjs': `
      import * as outer from './outer.wasm';
      import source compiled from './inner.wasm';
      import source from from './never.wasm';
      import source from './source.cjs';
      log(Object.keys(outer), outer['a b'](1), outer.size, WebAssembly.Module.imports(from));
      log(compiled instanceof WebAssembly.Module, compiled === await import.source('./inner.wasm'), compiled === await source);
      for (const file of ['./broken.wasm', './unlinked.wasm', './reserved.wasm', './never.wasm', './typed/plain'])
        await import(file).then((all) => log(Object.keys(all)), (error) => log(file, error.name, error.code));
      for (const file of ['./next.mjs', 'node:fs']) await import.source(file).catch((error) => log(error.name, error.code));`,
    'source.cjs': `module.exports = import . source('./inner.wasm')`,
    'next.mjs': `export const next = (n) => n + 1`,
    'inner.wasm': createWasm('./next.mjs'),
    'outer.wasm': createWasm('./inner.wasm', 'a b'),
    'never.wasm': createWasm('./missing.mjs'),
    'unlinked.wasm': createWasm('node:os'),
    'reserved.wasm': createWasm('./next.mjs', 'wasm:x'),
    'broken.wasm': 'text',
    'typed/package.json': `{ "type": "module" }`,
    'typed/plain': createWasm('../next.mjs'),
  },
  'data: URLs': {
    'main.mjs': `
      const wasm = 'data:application/wasm;base64,${Buffer.from(createWasm('data:text/javascript,export let next=n=>n')).toString('base64')}';
      log((await import(wasm)).next(3));
      for (const url of [
        'text/javascript,export default "é %C3%A9 100%?"#end', 'application/javascript;charset=utf-8;base64,' + btoa('export default await 2'),
        'text/javascript,export { sep as default } from "path"', 'text/javascript,import "./a.js"', 'text/javascript,import "/a.js"',
        'text/javascript,import "one"', 'text/javascript,let let', 'text/plain,x', ',x', 'text/javascript', 'application/json,1',
        'text/javascript,export default typeof log', 'text/javascript,import { none } from "node:os"',
      ]) await import('data:' + url).then((all) => log(all.default), (error) => log(url, error.name, error.code));
      log((await import('data:application/json,[1]', { with: { type: 'json' } })).default);`,
  },
  'import attributes and formats': {
    'main.mjs': `
      const files = ['./a.json', './a.json?b', './broken.json', './a.mjs', './a.cjs', 'node:os', './a.txt', './a.jsx', './a.yaml', './none', 'other:a'];
      const options = [undefined, 1, { with: 1 }, { with: { type: 1 } }, { with: {} }, { with: { type: 'json' } }, { with: { type: 'text' } }, { with: { type: 'bytes' } }, { with: { other: 'a' } }];
      for (const file of files) for (const option of options)
        await import(file, option).then(() => log(file, option), (error) => log(file, option, error.name, error.code));
      import one from './a.json' with { type: 'json' };
      import other from './a.json?b' with { "type": 'json' };
      log(one === other);
      await import('./static.mjs').catch((error) => log(error.code));`,
    'static.mjs': `export * from './a.mjs' with { other: 'a' }`,
    'broken.json': '{',
    'a.json': '{}',
    ...Object.fromEntries(['mjs', 'cjs', 'txt', 'jsx', 'yaml'].map((end) => [`a.${end}`, ''])),
  },
  'the edges of "imports", "exports" and package names': {
    'main.mjs': tryEach([
      ...[
        '#/a.cjs',
        '#/',
        '#/../a.cjs',
        '#/%2e%2E/a.cjs',
        '#url',
        '#old',
        '#numbered',
        '#/a%20b.cjs',
      ],
      ...[
        '#/a%2fb.cjs',
        '#query',
        'old/a%20b.js',
        'old/x.js?v',
        '@scope',
        '.hidden',
        'a%b',
        'file',
        '',
      ],
      ...['./plain/main.mjs', './lib/a.cjs/', '.'],
    ]),
    'package.json': JSON.stringify({
      imports: {
        '#/*': './lib/*',
        '#url': 'node:fs',
        '#old': 'old/x',
        '#numbered': { 0: './lib/a.cjs' },
        '#query': './lib/a.cjs?v',
      },
    }),
    'lib/a.cjs': `exports.a = 1`,
    'lib/a b.cjs': `exports.b = 1`,
    'node_modules/old/x.js': `exports.x = 1`,
    'node_modules/old/a b.js': `exports.y = 1`,
    'node_modules/file.js': `exports.z = 1`,
    'plain/package.json': '{}',
    'plain/main.mjs': tryEach(['#a']),
  },
  'syntax detection, and the messages of syntax errors': {
    'main.mjs': `
      for (const file of ['./declares.js', './broken.js', './script.js', './defer.mjs', './assert.mjs', './throws.cjs', './throws.cjs', './names.mjs'])
        await import(file).then((all) => log(Object.keys(all)), (error) => log(file, error.name, error.message));`,
    'declares.js': `const module = 1; log(typeof require)`,
    'broken.js': `import 'node:fs';\nlet a = ;`,
    'script.js': `let a = ;`,
    'defer.mjs': `import defer * as fs from 'node:fs'`,
    'assert.mjs': `import fs from 'node:fs' assert {}`,
    'throws.cjs': `log('once'); throw new Error('no')`,
    'names.mjs': `#!/usr/bin/env node\nimport { '1' as one } from './names.mjs'; const a = 1; export { a as __proto__, a as '1' }; log(one)`,
  },
  'type stripping': {
    'main.mts': `import { unused } from './effect.ts'; import type { Row } from './never.ts';
      import { type Other } from './inline.ts';
      const where: string = new Error().stack!.split('\\n')[1]; log(where.replace(/.*main.mts|\\)/g, ''));
      ${tryEach([
        ...[
          './enum.ts',
          './property.ts',
          './namespace.ts',
          './decorator.ts',
          './invalid.ts',
          './cast.ts',
        ],
        ...[
          './type.ts',
          './forward.ts',
          './effect',
          './effect.js',
          '@/effect.ts',
          './json.ts',
          './a.tsx',
        ],
        ...[
          './common.cts',
          './detected.ts',
          './common/module.ts',
          './declare.ts',
          'typed',
          './folder',
        ],
      ])}`,
    'tsconfig.json': `{ "compilerOptions": { "paths": { "@/*": ["./*"] }, "experimentalDecorators": true } }`,
    'effect.ts': `log('effect', typeof require); export const unused: number = 1; export type Kind = 1`,
    'inline.ts': `log('inline'); export type Other = 1`,
    'enum.ts': `export enum A { B }`,
    'property.ts': `export class A { constructor(private b: 1) {} }`,
    'namespace.ts': `namespace A { export const b = 1 }`,
    'decorator.ts': `@log class A {}`,
    'invalid.ts': `let a: = 1`,
    'cast.ts': `export const a = <number>1`,
    'type.ts': `import { Kind } from './effect.ts'`,
    'forward.ts': `export { Kind } from './effect.ts'`,
    'json.ts': `import './tsconfig.json'`,
    'a.tsx': `exports.a = 1 as number`,
    'common.cts': `exports.a = 1 as number`,
    'detected.ts': `import type { Kind } from './effect.ts'; exports.a = typeof require`,
    'common/package.json': `{ "type": "commonjs" }`,
    'common/module.ts': `export const a = 1`,
    'declare.ts': `declare enum A { B } namespace C { export type D = 1 } export const e = 1 satisfies number`,
    'folder/index.ts': '',
    'node_modules/typed/package.json': `{ "main": "index.ts" }`,
    'node_modules/typed/index.ts': '',
  },
  'node:module': {
    'main.mjs': `
      import Module, { createRequire, findPackageJSON, stripTypeScriptTypes } from 'node:module';
      const require = createRequire(import.meta.url);
      const attempt = (work) => { try { log(work()) } catch (error) { log(error.name, error.code) } };
      log(Object.getOwnPropertyNames(Module).sort(), Object.getOwnPropertyNames(Module.prototype).filter((name) => name !== 'parent').sort());
      for (const name of ['.', './lib/a.cjs', './lib/', './none.js', 'one', 'one/none', 'none', 'fs', import.meta.url])
        for (const base of [import.meta.url, import.meta.filename, new URL(import.meta.url), 1])
          attempt(() => findPackageJSON(name, base));
      attempt(() => findPackageJSON());
      attempt(() => findPackageJSON(import.meta.url));
      for (const args of [['let a: 1'], ['enum A {}'], [1], ['', { mode: 'transform' }]]) attempt(() => stripTypeScriptTypes(...args));
      for (const args of [[1], [false, null], [false, { nodeModules: 1 }], [false]]) attempt(() => Module.setSourceMapsSupport(...args));
      log(Module.getSourceMapsSupport(), Module.findSourceMap(import.meta.url), Module.wrap('a'), Module.wrapper, Module.constants, new Module().isPreloading);
      for (const text of ['exports.a = 1', 'export const b = 2']) {
        const module = new Module('');
        module._compile(text, import.meta.dirname + '/virtual' + text.length + '.js');
        log({ ...module.exports });
      }
      attempt(() => require.resolve('node:none'));
      attempt(() => require.resolve('one', { paths: 'a' }));
      attempt(() => require('./other.text'));
      require.extensions['.long.cjs'] = (module) => { module.exports = 'long' };
      log(require('./a.long.cjs'));`,
    'package.json': `{ "type": "module" }`,
    'other.text': `module.exports = 'CommonJS'`,
    'a.long.cjs': '',
    'lib/package.json': '{}',
    'lib/a.cjs': '',
    'node_modules/one/package.json': `{ "exports": {} }`,
  },
};

it(
  'has the features of the loader of Node.js',
  { timeout: 60_000, ...ON_RECENT_NODE },
  async () => {
    const { node, graph } = await runBoth(Object.values(CASES), 0);
    const named = (lines: string[][]): object =>
      Object.fromEntries(Object.keys(CASES).map((name, index) => [name, lines[index]]));
    expect(named(graph)).toEqual(named(node));
    for (const lines of node) expect(lines.at(-1)).not.toMatch(/^failed/);
  },
);
