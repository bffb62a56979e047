// Prints the run-time exports of every entry point of a built package, for `import` and `require`.
// Run it through `listExports` in surface.mjs, which makes `require` load the CommonJS build.
import { readFileSync } from 'node:fs';
import Module, { createRequire, register } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

// The test runner entry points import their runner, which only loads inside a test run.
const RUNNERS = ['vitest', '@jest/globals', 'bun:test'];
const toDataUrl = (code) => `data:text/javascript,${encodeURIComponent(code)}`;
const stub = toDataUrl('export const test = () => {}, expect = { extend() {} };');
register(
  toDataUrl(`export const resolve = (name, context, next) =>
    next(${JSON.stringify(RUNNERS)}.includes(name) ? ${JSON.stringify(stub)} : name, context);`),
);
const load = Module._load;
Module._load = (name, ...rest) => (RUNNERS.includes(name) ? {} : load(name, ...rest));

const manifest = join(process.argv[2], 'package.json');
const require = createRequire(manifest);
const names = { import: {}, require: {} };
for (const [path, targets] of Object.entries(JSON.parse(readFileSync(manifest, 'utf8')).exports)) {
  if (path === './package.json') continue;
  const entry = path === '.' ? 'index' : path.slice(2);
  names.import[entry] = Object.keys(
    await import(new URL(targets.default, pathToFileURL(manifest))),
  );
  // vitest cannot be required, so its `require` condition has types only.
  if (entry !== 'vitest')
    names.require[entry] = Object.keys(require(`splitbrain${path.slice(1)}`)).sort();
}
console.log(JSON.stringify(names));
