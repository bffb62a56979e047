import { registerHooks } from 'node:module';
import { join } from 'node:path';

import { expect, it, onTestFinished } from 'vitest';

import { listImportMetaKeys } from '../../../../src/services/runtime/modules/host-loader.ts';
import { createImportMeta } from '../../../../src/services/runtime/modules/import-meta.ts';
import { graphWith } from './compare.ts';
import { createProject, type ProjectFiles } from './temporary-project.ts';

/** Starts the first file, and returns the refused feature or else the name of the error. */
function getOutcome(files: ProjectFiles): unknown {
  try {
    graphWith({}).start(join(createProject(files), Object.keys(files)[0]!));
    return 'loaded';
  } catch (error) {
    const { feature, code, name } = error as Readonly<Record<string, unknown>>;
    return feature ?? code ?? name;
  }
}

// V8 only throws when it runs an assignment to a call, whereas Acorn rejects it.
const V8_ONLY = 'if (0) f() = 1;';

it.each([
  ['a.mjs', V8_ONLY, `the syntax \`${V8_ONLY}\``],
  ['a.js', `export {};\n${V8_ONLY}`, `the syntax \`${V8_ONLY}\``],
  ['a.cjs', `'use strict'; import('fs');\n${V8_ONLY}`, `the syntax \`${V8_ONLY}\``],
  ['a.ts', "import source a from './a.wasm';", "the syntax `import source a from './a.wasm';`"],
  ['a.mjs', `let a = ;\n${V8_ONLY}`, 'SyntaxError'],
  ['a.mjs', `${V8_ONLY}\nlet a = ;`, 'SyntaxError'],
  ['a.cjs', "import('fs'); let a = ;", 'SyntaxError'],
  ['a.ts', 'let a = ;', 'SyntaxError'],
])('%s with %j gives: %s', (name, text, outcome) => {
  expect(getOutcome({ [name]: text })).toBe(outcome);
});

it.each([
  ["import 'later:a'", "import 'later:a'", 'ERR_UNSUPPORTED_ESM_URL_SCHEME'],
  ["import './a.later'", "import './a.later'", 'ERR_UNKNOWN_FILE_EXTENSION'],
  ["import '#later/'", "import '#later/'", 'ERR_INVALID_MODULE_SPECIFIER'],
  [
    "import './later.js' with { type: 'bytes' }",
    `import './later.js' with {"type":"bytes"}`,
    'ERR_IMPORT_ATTRIBUTE_UNSUPPORTED',
  ],
])('%s is refused once Node.js can load it', (text, feature, code) => {
  const files = { 'a.mjs': text, 'a.later': '', 'later.js': '' };
  expect(getOutcome(files)).toBe(code);
  // The hooks stand in for a later release.
  const hooks = registerHooks({
    resolve: (name, context, next) =>
      name.includes('later') ? { url: 'later:a', shortCircuit: true } : next(name, context),
    load: (url, context, next) =>
      url === 'later:a'
        ? { format: 'module', source: 'throw new Error()', shortCircuit: true }
        : next(url, context),
  });
  onTestFinished(() => {
    hooks.deregister();
  });
  expect(getOutcome(files)).toBe(feature);
});

it('import.meta has the keys of the running Node.js, and refuses those of a later one', () => {
  const source = {
    url: 'file:///a.js',
    isMain: false,
    resolve: String,
    reject: (feature: string): never => {
      throw new Error(feature);
    },
  };
  expect(Object.keys(createImportMeta(source))).toEqual(listImportMetaKeys());
  const meta = createImportMeta(source, ['url', 'later']) as Readonly<Record<string, unknown>>;
  expect(() => meta['later']).toThrow('import.meta.later');
  expect([meta['url'], meta['env']]).toEqual(['file:///a.js', undefined]);
});

it.each([
  ['Module._stat("/")', 'module._stat'],
  ['Module.runMain()', 'module.runMain'],
  ['Module.wrap = String', 'module.wrap'],
  ['Module.wrapper[0] += "let a;"', 'module.wrapper'],
  ['Module.registerHooks({})', 'module.registerHooks'],
  ['Module.setSourceMapsSupport(true); Module.findSourceMap(__filename)', 'module.findSourceMap'],
])('%s is refused', (code, feature) => {
  const text = `const Module = require('module'); ${code}; 'sourceMappingURL='`;
  expect(getOutcome({ 'a.cjs': text })).toBe(feature);
});
