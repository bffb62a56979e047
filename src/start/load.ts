import { CompiledScripts } from './compiled-scripts.ts';

/** What a part of the package exports, by name. */
type Exports = Readonly<Record<string, unknown>>;

/** A part as `tools/scripts.mjs` writes it. `foreign`: modules of others that its entry has imported for it. */
type Part = (
  load: (name: string) => Exports,
  importModule: (specifier: string) => Promise<unknown>,
  url: string,
  foreign: Exports,
) => Exports;

const CHUNKS = new URL('../chunks/', import.meta.url).href;
const FOLDER = process.getBuiltinModule('node:url').fileURLToPath(new URL('../', CHUNKS));

const scripts = new CompiledScripts(`${FOLDER}compiled`);
scripts.writeInTime();
const loaded = new Map<string, Exports>();

/**
 * Runs a file of `dist/chunks` once, or gives one of Node's own modules. The package's parts are scripts and not modules, since only of
 * a script V8's compiled code can be kept on every Node: to compile took a third of a short command's time, and Node's module loader a
 * tenth.
 */
export function load(name: string, foreign: Exports = {}): Exports {
  let exports = loaded.get(name);
  if (exports === undefined) {
    exports = name.startsWith('node:') ? builtIn(name) : run(name, foreign);
    loaded.set(name, exports);
  }
  return exports;
}

function run(name: string, foreign: Exports): Exports {
  const url = CHUNKS + name;
  const part = scripts.evaluate(`${FOLDER}chunks/${name}`, url) as Part;
  return part(load, (specifier) => import(specifier), url, foreign);
}

function builtIn(name: string): Exports {
  return process.getBuiltinModule(name) as Exports;
}
