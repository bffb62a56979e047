// The test runner makes each export a getter of a dictionary, and each use of an imported name a look into it. V8 can inline none of
// these calls.
import { isAbsolute, relative } from 'node:path';

/** Once a module has run, its exports are values. What it passes on from a module that is still running stays a getter. */
function settle(exports) {
  for (const name of Object.keys(exports)) {
    let value;
    try {
      value = exports[name];
    } catch {
      continue;
    }
    if (value !== undefined) Object.defineProperty(exports, name, { value });
  }
  // V8 gives an object fixed places for its properties when it is used as a prototype.
  const heir = Object.create(exports);
  for (const name in heir) void name;
}

/** A plugin for the test runner. `source`: a folder in which no exported variable changes, as the build makes sure of `src`. */
export function plainExports(source) {
  return {
    name: 'plain-exports',
    transform(code, id) {
      const file = relative(source, id);
      if (file.startsWith('..') || isAbsolute(file) || !file.endsWith('.ts')) return null;
      return { code: `${code}\n;(${settle})(__vite_ssr_exports__);\n`, map: null };
    },
  };
}
