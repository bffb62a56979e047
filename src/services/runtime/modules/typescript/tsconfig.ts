// Not `get-tsconfig`: it reads the disk itself, but a run must record each file that it depends on.

import { dirname, isAbsolute, join, resolve, sep } from 'node:path';

import wildcardMatch from 'wildcard-match';

import { isRecord } from '../../../../util/index.ts';
import { formatPath, getPackageName, sourceError } from '../module-error.ts';
import { parseConfigJson, toStrings } from './config-json.ts';
import { findPackage, isInstalled, type SourceFiles } from './source-files.ts';

/** A `tsconfig.json`, merged with the files that it extends. Its paths are absolute. */
export interface TsConfig {
  readonly path: string;
  readonly options: Readonly<Record<string, unknown>>;
  readonly baseUrl: string | null;
  readonly outDir: string | null;
  readonly paths: Readonly<Record<string, readonly string[]>>;
  /** The patterns in `files` and `include`. Null if the config has neither. */
  readonly include: readonly string[] | null;
  readonly references: readonly string[];
  /** Why the config could not be read. It is thrown only if a file depends on the config. */
  readonly error: Error | null;
}

/** One file in a chain of `extends`. */
interface Layer {
  readonly folder: string;
  readonly json: Readonly<Record<string, unknown>>;
  readonly options: Readonly<Record<string, unknown>>;
}

/** Finds and caches the `tsconfig.json` files of a project. */
export class TsConfigs {
  readonly explicitPath: string | null;
  readonly #files: SourceFiles;
  readonly #nearest = new Map<string, TsConfig | null>();
  readonly #loaded = new Map<string, TsConfig>();

  /** `explicitPath` applies to all of the project's files, as with `tsx --tsconfig`. */
  constructor(files: SourceFiles, explicitPath: string | null = null) {
    this.#files = files;
    this.explicitPath = explicitPath;
  }

  /** Returns the nearest config, or the one among its `references` that includes the file. */
  find(file: string): TsConfig | null {
    if (isInstalled(file)) return null;
    if (this.explicitPath !== null) return this.#load(this.explicitPath);
    const nearest = this.findNearest(dirname(file));
    if (nearest === null || includes(nearest, file)) return nearest;
    const referenced = nearest.references.map((path) => this.#load(path));
    return referenced.find((config) => includes(config, file)) ?? nearest;
  }

  findNearest(folder: string): TsConfig | null {
    let config = this.#nearest.get(folder);
    if (config !== undefined) return config;
    const path = join(folder, 'tsconfig.json');
    if (this.#files.kind(path) === 'file') config = this.#load(path);
    else config = dirname(folder) === folder ? null : this.findNearest(dirname(folder));
    this.#nearest.set(folder, config);
    return config;
  }

  #load(path: string): TsConfig {
    let config = this.#loaded.get(path);
    if (config !== undefined) return config;
    try {
      if (this.#files.kind(path) !== 'file')
        throw new Error(`Cannot find ${formatPath(path)}. Check the path of the tsconfig file.`);
      config = mergeLayers(path, this.#readLayers(path, []));
    } catch (error) {
      config = { ...mergeLayers(path, []), error: error as Error };
    }
    this.#loaded.set(path, config);
    return config;
  }

  /** Returns the file and those that it extends, with the lowest precedence first. */
  #readLayers(path: string, extenders: readonly string[]): Layer[] {
    const text = this.#files.read(path);
    const json = parseConfigJson(path, text);
    const folder = dirname(path);
    const bases = toStrings(json['extends']).flatMap((name) => {
      const fail = (problem: string, fix: string): never => {
        const line = text.slice(0, text.indexOf('"extends"') + 1).split('\n').length;
        throw sourceError(path, text, { line, column: 0, problem }, fix);
      };
      const base =
        this.#findBase(name, folder) ??
        fail(
          `Cannot find '${name}', which this file extends`,
          "Correct the name, or install the project's dependencies.",
        );
      if (base === path || extenders.includes(base))
        fail(`'${name}' extends this file in turn`, 'Remove one of the "extends" keys.');
      return this.#readLayers(base, [...extenders, path]);
    });
    const options = isRecord(json['compilerOptions']) ? json['compilerOptions'] : {};
    return [...bases, { folder, json, options }];
  }

  #findBase(name: string, from: string): string | null {
    const isPath = /^\.{1,2}(?:[\\/]|$)/.test(name) || isAbsolute(name);
    const found = (isPath ? [resolvePath(from, name)] : this.#listPackageTargets(name, from))
      .flatMap((path) => [path, `${path}.json`, join(path, 'tsconfig.json')])
      .find((path) => this.#files.kind(path) === 'file');
    return found === undefined ? null : this.#files.realPath(found);
  }

  #listPackageTargets(specifier: string, from: string): string[] {
    const name = getPackageName(specifier);
    const folder = findPackage(this.#files, name, from);
    if (folder === null) return [];
    const manifest = join(folder, 'package.json');
    const { exports, tsconfig } =
      this.#files.kind(manifest) === 'file'
        ? parseConfigJson(manifest, this.#files.read(manifest))
        : { exports: undefined, tsconfig: undefined };
    const subpath = `.${specifier.slice(name.length)}`;
    const subpaths = isRecord(exports) ? exports : { '.': exports };
    const exported = matchPattern(subpaths, subpath, listLeaves);
    return [...exported, ...(subpath === '.' ? toStrings(tsconfig) : []), subpath]
      .filter((target) => !/\.[cm]?[jt]s$/.test(target))
      .map((target) => join(folder, target));
  }
}

/**
 * Looks up a name among keys that may contain one `*`, and substitutes it in the targets. An exact
 * key wins, and then the longest prefix.
 */
export function matchPattern<T>(
  patterns: Readonly<Record<string, T>>,
  name: string,
  listTargets: (value: T) => readonly string[],
): string[] {
  if (Object.hasOwn(patterns, name)) return [...listTargets(patterns[name]!)];
  const longestFirst = Object.keys(patterns).sort((a, b) => b.indexOf('*') - a.indexOf('*'));
  for (const key of longestFirst) {
    const [prefix = '', suffix] = key.split('*');
    if (suffix === undefined || !name.startsWith(prefix)) continue;
    const rest = name.slice(prefix.length);
    if (!rest.endsWith(suffix)) continue;
    const matched = rest.slice(0, rest.length - suffix.length);
    return listTargets(patterns[key]!).map((target) => target.replace('*', () => matched));
  }
  return [];
}

function listLeaves(value: unknown): string[] {
  return isRecord(value) ? Object.values(value).flatMap(listLeaves) : toStrings(value);
}

function resolvePath(folder: string, path: string): string {
  return resolve(folder, path.replaceAll('\\', '/'));
}

function mergeLayers(path: string, layers: readonly Layer[]): TsConfig {
  const toAbsolute = (folder: string, value: unknown): string[] =>
    toStrings(value).map((each) =>
      resolvePath(
        folder,
        each.replace(/^\$\{configDir\}/, () => dirname(path)),
      ),
    );
  // A path is relative to the file that contains it.
  const getPaths = (part: 'json' | 'options', key: string): string[] | null => {
    const layer = layers.findLast((each) => key in each[part]);
    return layer === undefined ? null : toAbsolute(layer.folder, layer[part][key]);
  };
  const baseUrl = getPaths('options', 'baseUrl')?.[0] ?? null;
  const aliasLayer = layers.findLast(({ options }) => 'paths' in options);
  const aliases = aliasLayer?.options['paths'];
  const [files, include] = [getPaths('json', 'files'), getPaths('json', 'include')];
  const references = [layers.at(-1)?.json['references']].flat().filter(isRecord);
  return {
    path,
    options: Object.fromEntries(layers.flatMap(({ options }) => Object.entries(options))),
    baseUrl,
    outDir: getPaths('options', 'outDir')?.[0] ?? null,
    paths: Object.fromEntries(
      Object.entries(isRecord(aliases) ? aliases : {}).map(([pattern, targets]) => [
        pattern,
        toAbsolute(baseUrl ?? aliasLayer!.folder, targets),
      ]),
    ),
    include: files === null && include === null ? null : [...(files ?? []), ...(include ?? [])],
    references: references
      .flatMap((reference) => toAbsolute(dirname(path), reference['path']))
      .map((target) => (target.endsWith('.json') ? target : join(target, 'tsconfig.json'))),
    error: null,
  };
}

function includes({ path, include }: TsConfig, file: string): boolean {
  const patterns = (include ?? [dirname(path)]).map((pattern) => pattern.replaceAll(sep, '/'));
  // A pattern that matches a directory includes all of its files.
  return wildcardMatch(patterns.map((pattern) => `${pattern}/**`))(file);
}
