import { join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

import { isRecord } from '../../../util/index.ts';
import { moduleError } from './module-error.ts';
import type { PackageJson } from './package-json.ts';

/**
 * The target of an "exports" or "imports" entry: a file of this package or, for "imports" only,
 * the specifier of another package.
 */
export type Target = URL | string;

interface Lookup {
  readonly from: PackageJson;
  /** The requested key, such as `./lib/a.js` or `#db`. */
  readonly requested: string;
  readonly conditions: ReadonlySet<string>;
  readonly section: 'exports' | 'imports';
  /** The importing file, for error messages. */
  readonly importer: string;
}

const FORBIDDEN_SEGMENT = /(?:^|[\\/])(?:\.{1,2}|node_modules)(?:[\\/]|$)/i;

/** Resolves `subpath` (`.` or `./…`) to a file through a package's "exports". */
export function resolveExports(
  from: PackageJson,
  subpath: string,
  conditions: ReadonlySet<string>,
  importer: string,
): URL {
  const lookup: Lookup = { from, requested: subpath, conditions, section: 'exports', importer };
  const found = matchEntry(normalizeExports(from), lookup);
  if (found != null && typeof found !== 'string') return found;
  const problem =
    subpath === '.'
      ? 'No "exports" main defined'
      : `Package subpath '${subpath}' is not defined by "exports"`;
  throw moduleError(
    'ERR_PACKAGE_PATH_NOT_EXPORTED',
    `${problem} in ${join(from.folder, 'package.json')}${importedFrom(importer)}`,
  );
}

/** Resolves a specifier such as `#db` through a package's "imports". */
export function resolveImports(
  from: PackageJson | null,
  specifier: string,
  conditions: ReadonlySet<string>,
  importer: string,
): Target {
  if (specifier === '#' || specifier.endsWith('/'))
    throw moduleError(
      'ERR_INVALID_MODULE_SPECIFIER',
      `Invalid module "${specifier}" is not a valid internal imports specifier name${importedFrom(importer)}`,
      TypeError,
    );
  if (from !== null && isRecord(from.imports)) {
    const lookup: Lookup = { from, requested: specifier, conditions, section: 'imports', importer };
    const found = matchEntry(from.imports, lookup);
    if (found !== null && found !== undefined) return found;
  }
  const where = from === null ? '' : ` in package ${join(from.folder, 'package.json')}`;
  throw moduleError(
    'ERR_PACKAGE_IMPORT_NOT_DEFINED',
    `Package import specifier "${specifier}" is not defined${where}${importedFrom(importer)}`,
    TypeError,
  );
}

/**
 * Normalizes "exports" to a map of subpaths. A package with a single entry point may omit the map.
 */
function normalizeExports(from: PackageJson): Readonly<Record<string, unknown>> {
  const { exports } = from;
  if (!isRecord(exports)) return { '.': exports };
  const keys = Object.keys(exports);
  const subpaths = keys.filter((key) => key.startsWith('.')).length;
  if (subpaths === 0) return { '.': exports };
  if (subpaths === keys.length) return exports;
  throw moduleError(
    'ERR_INVALID_PACKAGE_CONFIG',
    `Invalid package config ${join(from.folder, 'package.json')}. "exports" cannot contain some keys starting with '.' and some not.`,
  );
}

function matchEntry(
  entries: Readonly<Record<string, unknown>>,
  lookup: Lookup,
): Target | null | undefined {
  const { requested } = lookup;
  if (Object.hasOwn(entries, requested) && !requested.includes('*') && !requested.endsWith('/'))
    return resolveTarget(entries[requested], null, lookup);
  let best: { readonly key: string; readonly star: number; readonly match: string } | null = null;
  for (const key of Object.keys(entries)) {
    const star = key.indexOf('*');
    if (star === -1 || star !== key.lastIndexOf('*')) continue;
    const tail = key.slice(star + 1);
    if (
      requested.length < key.length ||
      !requested.startsWith(key.slice(0, star)) ||
      !requested.endsWith(tail)
    )
      continue;
    // The pattern with the longest prefix before `*` wins, and then the longest key.
    if (best === null || star > best.star || (star === best.star && key.length > best.key.length))
      best = { key, star, match: requested.slice(star, requested.length - tail.length) };
  }
  return best === null ? undefined : resolveTarget(entries[best.key], best.match, lookup);
}

/** Returns null if the package blocks the path, and undefined if no condition matched. */
function resolveTarget(
  target: unknown,
  match: string | null,
  lookup: Lookup,
): Target | null | undefined {
  if (target === null) return null;
  if (typeof target === 'string') return resolveStringTarget(target, match, lookup);
  if (Array.isArray(target)) return resolveFallbacks(target, match, lookup);
  if (!isRecord(target)) throw invalidTarget(target, lookup);
  if (Object.keys(target).some((key) => /^(?:0|[1-9]\d*)$/.test(key)))
    throw moduleError(
      'ERR_INVALID_PACKAGE_CONFIG',
      `Invalid package config ${join(lookup.from.folder, 'package.json')}. "exports" cannot contain numeric property keys.`,
    );
  for (const [condition, inner] of Object.entries(target)) {
    if (condition !== 'default' && !lookup.conditions.has(condition)) continue;
    const found = resolveTarget(inner, match, lookup);
    if (found !== undefined) return found;
  }
  return undefined;
}

function resolveFallbacks(
  targets: readonly unknown[],
  match: string | null,
  lookup: Lookup,
): Target | null | undefined {
  let last: unknown = targets.length === 0 ? null : undefined;
  for (const target of targets) {
    try {
      const found = resolveTarget(target, match, lookup);
      if (found !== null && found !== undefined) return found;
      if (found === null) last = null;
    } catch (error) {
      if ((error as { code?: unknown }).code !== 'ERR_INVALID_PACKAGE_TARGET') throw error;
      last = error;
    }
  }
  if (last === null || last === undefined) return last;
  throw last as Error;
}

function resolveStringTarget(target: string, match: string | null, lookup: Lookup): Target {
  const filled = match === null ? target : target.replaceAll('*', () => match);
  if (!target.startsWith('./')) {
    if (lookup.section === 'imports' && !/^(?:\/|\.\.\/)/.test(target) && !URL.canParse(target))
      return filled;
    throw invalidTarget(target, lookup);
  }
  if (hasForbiddenSegment(target.slice(2))) throw invalidTarget(target, lookup);
  if (match !== null && hasForbiddenSegment(match))
    throw moduleError(
      'ERR_INVALID_MODULE_SPECIFIER',
      `Invalid module "${lookup.requested}" request is not a valid match for "${target}" in the "${lookup.section}" of ${join(lookup.from.folder, 'package.json')}${importedFrom(lookup.importer)}`,
      TypeError,
    );
  return new URL(filled, pathToFileURL(lookup.from.folder + sep));
}

function hasForbiddenSegment(path: string): boolean {
  return FORBIDDEN_SEGMENT.test(
    path.replaceAll(/%[2-7][\da-f]/gi, (escape) =>
      /%2f|%5c/i.test(escape) ? escape : decodeURIComponent(escape),
    ),
  );
}

function invalidTarget(target: unknown, { from, requested, section, importer }: Lookup): Error {
  const hint =
    typeof target === 'string' && !target.startsWith('./') ? '; targets must start with "./"' : '';
  return moduleError(
    'ERR_INVALID_PACKAGE_TARGET',
    `Invalid "${section}" target ${JSON.stringify(target)} defined for '${requested}' in the package config ${join(from.folder, 'package.json')}${importedFrom(importer)}${hint}`,
  );
}

const importedFrom = (importer: string): string =>
  importer === '' ? '' : ` imported from ${importer}`;
