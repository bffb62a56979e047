// Overview: A process sees its project at one path on every host. The module loader, the simulated
// disk, debuggers and reports keep the real paths, and `ProjectPaths` translates whatever passes
// between them and the process. `project-layout.ts` decides which folder appears where.

import { posix } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

import { AmbientGuard, type PathTranslation } from '../../../sim/index.ts';
import { fromPosixPath, toPosixPath } from '../../../util/index.ts';

/** Every simulated name starts with this, so translating a path twice does no harm. */
export const SIMULATED_ROOT = '/simulated';

/** Both paths are in POSIX form. */
export interface FolderName {
  readonly real: string;
  readonly simulated: string;
}

/** An absolute path or a file URL starts after one of these, and not inside another URL or path. */
const PATH_START = String.raw`(?<![\w.~%/\\\]-])(?<!\w:(?=//))`;
const NAME_END = String.raw`(?![^/\\\s'"\x60:;,)?#])`;
const SIMULATED_PATH = new RegExp(
  String.raw`(file://)?(${SIMULATED_ROOT}/(?:6/|node_modules|linked-)[^\s'"\x60:;,)?#]*)`,
  'g',
);

const byGlobals = new WeakMap<object, ProjectPaths>();

export class ProjectPaths implements PathTranslation {
  static readonly UNCHANGED: ProjectPaths = new ProjectPaths([], []);
  readonly #byReal: readonly FolderName[];
  readonly #bySimulated: readonly FolderName[];
  /** The simulated form of each way to write a real folder. */
  readonly #spellings = new Map<string, string>();
  readonly #spellingPattern: RegExp;

  /** @param ancestors Names that lead to a real folder, but do not rename the paths in it. */
  constructor(folders: readonly FolderName[], ancestors: readonly FolderName[]) {
    this.#byReal = folders.toSorted((a, b) => b.real.length - a.real.length);
    this.#bySimulated = [...folders, ...ancestors].sort(
      (a, b) => b.simulated.length - a.simulated.length,
    );
    for (const { real, simulated } of this.#byReal.toReversed())
      this.#spellings
        .set(fromPosixPath(real), simulated)
        .set(pathToFileURL(fromPosixPath(real)).href, toPosixUrl(simulated));
    const choices = [...this.#spellings.keys()].reverse().map((text) => RegExp.escape(text));
    this.#spellingPattern = new RegExp(
      String.raw`(?:${PATH_START}|(?<=\w://))(${choices.join('|') || '(?!)'})${NAME_END}([^\s'":;,]*)`,
      'g',
    );
  }

  /** The paths of the process whose code is running. */
  static get active(): ProjectPaths {
    const globals = AmbientGuard.programGlobals;
    return (globals && byGlobals.get(globals)) ?? ProjectPaths.UNCHANGED;
  }

  register(globals: object): void {
    byGlobals.set(globals, this);
  }

  toSimulated(realPath: string): string {
    const path = toPosixPath(realPath);
    const folder = this.#byReal.find(({ real }) => isAtOrBelow(real, path));
    return folder === undefined ? path : folder.simulated + path.slice(folder.real.length);
  }

  toDisk(anyPath: string): string {
    const find = (path: string): FolderName | undefined =>
      this.#bySimulated.find(({ simulated }) => isAtOrBelow(simulated, path));
    let path = this.toSimulated(anyPath);
    // Within one folder, `..` is left to the file system, because it may follow a link.
    if (/\/\.{0,2}\/|\/\.\.$/.test(path) && find(posix.normalize(path)) !== find(path))
      path = posix.normalize(path);
    const folder = find(path);
    if (folder === undefined) return path;
    return (folder.real + path.slice(folder.simulated.length)).replace(/^\/\//, '/');
  }

  /** Translates an absolute path or a file URL. Any other specifier stays as it is. */
  toHost(name: string): string {
    if (name.startsWith('/')) return fromPosixPath(this.toDisk(name));
    if (!name.startsWith('file:///') || /%2f|%5c/i.test(name)) return name;
    const { search, hash } = new URL(name);
    return pathToFileURL(this.toHost(fileURLToPath(name, { windows: false }))).href + search + hash;
  }

  /** The inverse of {@link toHost}. */
  fromHost(name: string): string {
    if (!name.startsWith('file:///')) return this.toSimulated(name);
    const { search, hash } = new URL(name);
    return toPosixUrl(this.toSimulated(fileURLToPath(name))) + search + hash;
  }

  /** Returns the way between two real paths, through their simulated names if both have one. */
  relative(from: string, to: string): string {
    const names = [this.toSimulated(from), this.toSimulated(to)] as const;
    return names.every((name) => name.startsWith(SIMULATED_ROOT))
      ? posix.relative(...names)
      : posix.relative(toPosixPath(from), toPosixPath(to));
  }

  /** Translates the real paths in a text for a process. */
  toSimulatedText(text: string, isPath?: (folder: string, rest: string) => boolean): string {
    return text.replace(this.#spellingPattern, (whole, folder: string, rest: string) => {
      if (isPath?.(folder, rest) === false) return whole;
      const below = folder.includes('\\') ? rest.replaceAll('\\', '/') : rest;
      return this.#spellings.get(folder)! + below;
    });
  }

  /** Translates the simulated paths in a text for the user. */
  toHostText(text: string): string {
    return text.replace(SIMULATED_PATH, (_, scheme: string | undefined, path: string) => {
      const folder = this.#bySimulated.find(({ simulated }) => isAtOrBelow(simulated, path));
      if (scheme === undefined || folder === undefined) return (scheme ?? '') + this.toHost(path);
      const url = pathToFileURL(fromPosixPath(folder.real)).href.replace(/\/$/, '');
      return url + path.slice(folder.simulated.length);
    });
  }

  toSimulatedError<T>(error: T): T {
    return translateError(error, (text) => this.toSimulatedText(text));
  }

  toHostError<T>(error: T): T {
    return translateError(error, (text) => this.toHostText(text));
  }
}

function isAtOrBelow(folder: string, path: string): boolean {
  return path.startsWith(folder) && (path.length === folder.length || path[folder.length] === '/');
}

function toPosixUrl(path: string): string {
  return pathToFileURL(path, { windows: false }).href;
}

function translateError<T>(error: T, translate: (text: string) => string): T {
  const seen = new Set<unknown>();
  for (let at: unknown = error; typeof at === 'object' && at !== null && !seen.has(at);) {
    seen.add(at);
    for (const key of ['stack', 'message', 'path', 'url']) {
      const text: unknown = Reflect.get(at, key);
      if (typeof text === 'string' && translate(text) !== text)
        Reflect.set(at, key, translate(text));
    }
    at = (at as Error).cause;
  }
  return error;
}
