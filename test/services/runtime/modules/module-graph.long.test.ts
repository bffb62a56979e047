import { expect, it } from 'vitest';

import { type ModuleCase, runBoth } from './compare.ts';

/** Each case must log the same lines in real Node.js and in the module graph. */
const CASES: Readonly<Record<string, ModuleCase>> = {
  'live bindings, also through re-exports and `export *`': {
    'main.mjs': `
      import { count, up } from './counter.mjs';
      import * as all from './all.mjs';
      import { renamed, default as twice } from './all.mjs';
      up(); up();
      log(count, all.count, renamed, Object.keys(all), twice(4), typeof all, all[Symbol.toStringTag]);
      log(Reflect.ownKeys(all).map(String), Object.isExtensible(all), 'nothing' in all);
      try { all.count = 7; } catch (error) { log(error.name); }
      try { count = 7; } catch (error) { log(error.name); }`,
    'all.mjs': `
      export * from './counter.mjs';
      export { count as renamed } from './counter.mjs';
      export const own = 1;
      export * as nested from './counter.mjs';
      export { default } from './twice.mjs';`,
    'twice.mjs': `export default (x) => 2 * x`,
    'counter.mjs': `export let count = 0\nexport function up() { count += 1 }`,
  },
  'a module with a default export imports a file named default': {
    'main.mjs': `import value from './outer.mjs'; log(value);`,
    'outer.mjs': `import inner from './default.mjs'; export default { inner };`,
    'default.mjs': `export default 1;`,
  },
  'local exports override `export *`, and conflicting star exports are omitted': {
    'main.mjs': `
      import * as all from './all.mjs';
      log(Object.keys(all), all.a, all.same);
      import('./missing.mjs').catch((error) => log(error.name, error.message));`,
    'missing.mjs': `import { b } from './all.mjs'; log('never');`,
    'all.mjs': `export * from './one.mjs'; export * from './two.mjs'; export const a = 'own';`,
    'one.mjs': `export const a = 1; export const b = 1; export { same } from './same.mjs'`,
    'two.mjs': `export const a = 2; export const b = 2; export { same } from './same.mjs'`,
    'same.mjs': `export const same = 'same';`,
  },
  'ES module cycles: functions are hoisted, variables are not': {
    'a.mjs': `import { fromB } from './b.mjs'; log('a', fromB()); export function early() { return 'early'; } export const late = 1; export default function () { return 'd'; }`,
    'b.mjs': `import d, { early, late } from './a.mjs'; log('b', early(), d(), d.name); try { log(late); } catch (error) { log(error.name, error.message); } export const fromB = () => late;`,
  },
  'order of evaluation, with top-level await': {
    'main.mjs': `log('before'); import './a.mjs'; import './b.mjs'; import './c.cjs'; import { x } from './waits.mjs'; log('main', x);`,
    'a.mjs': `import './waits.mjs'; log('a');`,
    'b.mjs': `log('b 1'); await null; log('b 2'); export {}`,
    'c.cjs': `log('c')`,
    'waits.mjs': `
      log('waits'); export const x = await new Promise((done) => setTimeout(done, 5, 'x'))
      await null
      loop: for await (const { y = x } of [{}, Promise.resolve({ y: 2 }), { y: 3 }]) { if (y === 2) continue loop; log('y', y) }
      async function* steps() { try { yield 1; yield 2 } finally { log('closed') } }
      for await (const y of steps()) break
      try { await Promise.reject(new Error('no')) } catch (error) { log(error.message) }
      log(await 1 + await 2, \`\${await 'text'}\`)
      await import('./b.mjs')
      log('went')`,
  },
  'a failed top-level await fails its importers': {
    'main.mjs': `
      for (const file of ['./uses.mjs', './fails.mjs', './uses.mjs', './throws.mjs', './throws.mjs'])
        await import(file).catch((error) => log(file, error.message));`,
    'uses.mjs': `import './fails.mjs'; log('never')`,
    'fails.mjs': `await null; throw new Error('at last')`,
    'throws.mjs': `log('once'); throw new Error('at once')`,
  },
  'CommonJS imported from ES modules, with detected named exports': {
    'main.mjs': `
      import whole, { a, b } from './common.cjs';
      import * as all from './common.cjs';
      import * as compiled from './compiled.cjs';
      import lone from './function.cjs';
      log(whole, a, b, Object.keys(all), Object.keys(compiled), compiled.default, lone(), all.default === whole);
      import('./wants.mjs').catch((error) => log(error.name));`,
    'wants.mjs': `import { hidden } from './common.cjs'; log(hidden)`,
    'common.cjs': `exports.a = 1; module.exports.b = 2; exports['hid' + 'den'] = 3; Object.defineProperty(exports, 'c', { enumerable: true, get() { return 4 } });`,
    'compiled.cjs': `Object.defineProperty(exports, '__esModule', { value: true }); exports.default = 'd'; exports.x = 1; __exportStar(require('./common.cjs'), exports); function __exportStar(m, e) { for (const k in m) if (!(k in e)) e[k] = m[k]; }`,
    'function.cjs': `module.exports = function () { return this === undefined ? 'strict' : 'sloppy'; }`,
  },
  'require of ES modules': {
    'main.cjs': `
      const { default: d, named } = require('./plain.mjs');
      log(d, named, Object.keys(require('./plain.mjs')), Object.keys(require('./no-default.mjs')), require('./chosen.mjs'));
      for (const file of ['./waits.mjs', './none.mjs']) try { require(file); } catch (error) { log(error.code); }
      import('./plain.mjs').then((all) => log(Object.keys(all), all.named === named));
      log('first');`,
    'plain.mjs': `export default 1; export const named = {};`,
    'no-default.mjs': `export const a = 1;`,
    'chosen.mjs': `export default 1; export { x as 'module.exports' }; const x = 'chosen';`,
    'waits.mjs': `await 1;`,
  },
  'CommonJS: cycles, caches and the `module` object': {
    'main.cjs': `
      const a = require('./a'); const path = require('path');
      log(a.done, a.b, module.children.map((m) => path.basename(m.filename)), require.cache[require.resolve('./a')].loaded);
      delete require.cache[require.resolve('./a')]; require('./a.js');
      log(require('./folder').main, require('./folder/').main, require('./data'), require('./index-only'));
      log(module.paths[0] === path.join(__dirname, 'node_modules'), module.id === __filename, module.loaded, this === exports, typeof module.parent);
      for (const name of ['./nothing', 'nothing', './broken.json', '', 5]) try { require(name); } catch (error) { log(error.name, error.code, typeof name === 'string' && error.message.split('\\n')[0].replaceAll(__dirname, '')); }
      log(require.resolve('fs'), require.resolve.paths('fs'), require.resolve.paths('./a').length, require('node:fs') === require('fs'));
      undeclared = 1; log(typeof undeclared); delete globalThis.undeclared;
      log(arguments.length, (function () { return typeof this })());`,
    'a.js': `log('a'); exports.done = false; const b = require('./b'); exports.b = b.sawA; exports.done = true;`,
    'b.js': `log('b'); exports.sawA = require('./a').done;`,
    'folder/package.json': `{ "main": "lib" }`,
    'folder/lib/index.js': `exports.main = 'lib';`,
    'index-only/index.js': `module.exports = 'index';`,
    'data.json': `\uFEFF{ "x": [1] }`,
    'broken.json': `{`,
  },
  'createRequire, and names that only CommonJS has': {
    'main.mjs': `
      import { createRequire } from 'node:module';
      import { fileURLToPath } from 'node:url';
      const require = createRequire(import.meta.url), __filename = fileURLToPath(import.meta.url), module = 1, exports = 2;
      log(require('./data.json'), __filename === import.meta.filename, module + exports, typeof __dirname, this);
      log(import.meta.resolve('./data.json') === new URL('./data.json', import.meta.url).href, import.meta.resolve('./no.js').endsWith('/no.js'), import.meta.resolve('fs'), Object.keys(import.meta).includes('dirname'));
      import data from './data.json' with { type: 'json' };
      log(data === require('./data.json'));
      await import('./data.json').catch((error) => log(error.name));
      log((await import('./data.json', { with: { type: 'json' } })).default);`,
    'data.json': `{ "x": 1 }`,
  },
  'packages: exports, imports, conditions, self reference': {
    'main.mjs': `
      import { createRequire } from 'node:module';
      const require = createRequire(import.meta.url);
      const names = ['dual', 'dual/sub/a', 'dual/sub/b.js', 'dual/secret', 'dual/none', 'dual/package.json', 'old', 'old/lib/x.js', 'old/lib/x', 'old/lib', 'self', 'self/x', '#inner', '#dep', '#none', '#', 'nothing', '@scope/nothing/x', './lib', './lib/x', 'http://x.test/a.js', 'dual/bad', 'dual/list', 'node:nothing', './none.js', '@scope/pack', './a%2fb.js', './text.txt'];
      for (const name of names) {
        await import(name).then((all) => log(name, 'import', all.default), (error) => log(name, 'import', error.name, error.code));
        try { log(name, 'require', require(name)) } catch (error) { log(name, 'require', error.name, error.code) }
      }`,
    'package.json': `{ "name": "self", "exports": { ".": "./self.cjs" }, "imports": { "#inner": { "import": "./inner.mjs", "require": "./inner.cjs" }, "#dep": "dual" } }`,
    'self.cjs': `module.exports = 'self';`,
    'inner.mjs': `export default 'inner import';`,
    'inner.cjs': `module.exports = 'inner require';`,
    'lib/index.js': `module.exports = 'lib';`,
    'lib/x.js': `module.exports = 'x';`,
    'text.txt': `text = 1`,
    'node_modules/dual/package.json': `{ "exports": { ".": { "browser": "./no.js", "import": "./i.mjs", "default": "./r.cjs" }, "./sub/*": "./files/*.js", "./sub/*.js": "./files/*.js", "./secret": null, "./bad": "../x.js", "./list": ["nope", "./r.cjs"] } }`,
    'node_modules/dual/i.mjs': `export default 'i';`,
    'node_modules/dual/r.cjs': `module.exports = 'r';`,
    'node_modules/dual/files/a.js': `module.exports = 'a';`,
    'node_modules/dual/files/b.js': `module.exports = 'b';`,
    'node_modules/old/package.json': `{ "main": "./lib/main" }`,
    'node_modules/old/lib/main.js': `module.exports = 'old';`,
    'node_modules/old/lib/x.js': `module.exports = 'old x';`,
    'node_modules/@scope/pack/index.js': `module.exports = 'scoped';`,
  },
  'module format detection by extension, package type and syntax': {
    'main.mjs': `
      for (const file of ['./esm-text.js', './common-text.js', './typed/esm.js', './typed/common.cjs', './typed/looks-common.js', './bom.mjs', './bang.cjs', './both.js', './await-only.js'])
        await import(file).then((all) => log(file, Object.keys(all), all.default), (error) => log(file, error.name));`,
    'esm-text.js': `export default 'esm'; export const strict = (function () { return this })() === undefined`,
    'common-text.js': `// export default 1\nmodule.exports = 'common: import x from "y"'`,
    'typed/package.json': `{ "type": "module" }`,
    'typed/esm.js': `export default typeof module`,
    'typed/common.cjs': `module.exports = typeof module`,
    'typed/looks-common.js': `module.exports = 1`,
    'bom.mjs': `\uFEFFexport default 'bom'`,
    'bang.cjs': `#!/usr/bin/env node\nmodule.exports = 'bang'`,
    'both.js': `import './esm-text.js'; module.exports = 1`,
    'await-only.js': `const x = await 5; log(x)`,
  },
  'imported names in every syntactic position': {
    'main.mjs': `
      import call, { f, Class, value as v, tag, '0 odd' as odd } from './names.mjs'
      const out = []
      out.push(f(1))
      f(2)
      tag\`x\${v}y\`
      const object = { v, f, v2: v, [v]: v, call() { return v } }
      log(Object.keys(object), object.call(), odd, new Class(3).x, typeof f, f?.(4), call(5))
      class Local extends Class { #v = 1; v = v; static f = f(6); get() { return this.#v } set() { this.#v = 9; return this.#v } }
      const local = new Local(7); log(local.v, local.get(), local.set(), v)
      function shadow(v, { f } = { f: () => 'own' }) { { let tag = 2; v += tag } return f(v) + v }
      log(shadow(1), ((v) => v)(8), (() => { var f = 1; return f })(), [1].map((v) => ({ v })))
      try { throw 1 } catch (v) { log(v) }
      for (const v of [1]) log(v)
      for (let f = 0; f < 1; f++) log(f)
      v: for (;;) { break v }
      switch (v) { case 'value': let f = 'in switch'; log(f) }
      const { f: g = f, ...rest } = {}; log(g === f, rest)
      if (true) f(9); else f(10)
      log((function f() { return f.name })())
      export { v as again, call as default }`,
    'names.mjs': `
      export default new Proxy(function () {}, { get() { throw new Error('asked') }, apply: (_, self, args) => [self === undefined, ...args] })
      export function f(x) { log('f', x, this === undefined); return x }
      export class Class { constructor(x) { this.x = x } }
      export const value = 'value', tag = (strings, ...values) => log(strings, values)
      export { value as '0 odd' }`,
  },
  'default exports and their names': {
    'main.mjs': `
      for (const name of ['a', 'b', 'c', 'd', 'e', 'g']) { const { default: it } = await import(\`./\${name}.mjs\`); log(name, typeof it, it.name) }
      import { default as live, set } from './f.mjs'; set(); log(live)`,
    'a.mjs': `export default function () {}`,
    'b.mjs': `export default class {}`,
    'c.mjs': `export default (() => {})`,
    'd.mjs': `export default async function* named() {}`,
    'e.mjs': `export /* a */ default\n(1, function () {})\n`,
    'f.mjs': `export default function f() {} export const set = () => { f = 'set' }`,
    'g.mjs': `export default class Named { static x = 1 } export const x = 1; if (x) log('g')`,
  },
  'syntax errors and missing exports': {
    'main.mjs': `
      for (const file of ['./broken.mjs', './broken.cjs', './no-name.mjs', './cjs-declares.cjs', './undeclared.mjs', './esm-in-common.cjs'])
        await import(file).then(() => log('loaded', file), (error) => log(file, error.name, error.constructor === SyntaxError));
      await import('./no-name.mjs').catch((error) => log(error.message));`,
    'broken.mjs': `export const = 1`,
    'broken.cjs': `const = 1`,
    'no-name.mjs': `import { nothing } from './fine.mjs'; log('never')`,
    'fine.mjs': `log('never')`,
    'cjs-declares.cjs': `const require = 1`,
    'undeclared.mjs': `export { x }`,
    'esm-in-common.cjs': `export const x = 1`,
  },
};

it('loads modules as Node.js does', { timeout: 60_000 }, async () => {
  const { node, graph } = await runBoth(Object.values(CASES));
  const named = (lines: string[][]): object =>
    Object.fromEntries(Object.keys(CASES).map((name, index) => [name, lines[index]]));
  expect(named(graph)).toEqual(named(node));
  for (const lines of node) expect(lines.length).toBeGreaterThan(0);
});
