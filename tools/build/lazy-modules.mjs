// Makes the commands load each built-in protocol on first use: in the catalogue, `import * as module`
// is dropped and each `=> module` loads it. The library's API is synchronous, so they load with
// `require`. Tests use the source, which imports all.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { API_ENTRIES } from './entries.mjs';

const CATALOGUE = 'protocols/catalogue.ts';
const LAZY_IMPORT = /^import \* as (\w+) from '(.+)';$/gm;
const LOADER = `export const modules = {};
  export const loadModule = (name) => (modules[name] ??= require('./lazy-' + name + '.js'));`;

function listLazyImports(root) {
  const file = join(root, 'src', CATALOGUE);
  return Array.from(readFileSync(file, 'utf8').matchAll(LAZY_IMPORT), ([, name, path]) => ({
    name,
    file: join(dirname(file), path),
  }));
}

/** Returns an entry for the catalogue and for each lazy module, in the folder of the chunks. */
export function listLazyEntries(root, { isCommonJs }) {
  const prefix = isCommonJs ? '' : 'chunks/';
  return [
    [`${prefix}catalogue`, join(root, 'src', CATALOGUE)],
    ...listLazyImports(root).map(({ name, file }) => [`${prefix}lazy-${name}`, file]),
  ];
}

/** A plugin that replaces each `=> module` with a `require` of its entry. */
export function lazyModules(root, { isCommonJs }) {
  return {
    name: 'lazy-modules',
    transform(code, id) {
      if (join(id) === join(root, 'src', CATALOGUE)) return makeLazy(code);
      // Jest uses the CommonJS copy. After its `resetModules`, `require` would load a second engine.
      if (isCommonJs && join(id) === join(root, 'src/api/index.ts'))
        return `${code}import { loadAllProtocols } from '../protocols/catalogue.ts';\nloadAllProtocols();`;
      return null;
    },
  };
}

function makeLazy(code) {
  const names = Array.from(code.matchAll(LAZY_IMPORT), ([, name]) => name);
  const use = new RegExp(`=> (${names.join('|')})\\b`, 'g');
  const lazy = code.replaceAll(LAZY_IMPORT, '').replaceAll(use, "=> loadModule('$1')");
  return { code: `${lazy}\n${LOADER}`, map: { mappings: '' } };
}

/**
 * Returns the first line of a public ES entry. Only Node's own `require` shares its ES modules with
 * `import`, so under Vite and Jest all modules must be imported first. Services import `resilience`,
 * which needs none.
 */
export function formatEntryBanner({ isEntry, name }) {
  const needsModules = isEntry && API_ENTRIES.includes(name) && name !== 'resilience';
  return needsModules ? "import './chunks/import-all.js';" : '';
}

export function writeImportAll(root) {
  const modules = listLazyImports(root).map(({ name }) => name);
  const lines = [
    "import { modules } from './catalogue.js';",
    ...modules.map((name) => `import * as ${name} from './lazy-${name}.js';`),
    `Object.assign(modules, { ${modules.join(', ')} });`,
  ];
  writeFileSync(join(root, 'dist/chunks/import-all.js'), `${lines.join('\n')}\n`);
}
