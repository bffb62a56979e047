import { join, sep } from 'node:path';

import { moduleError } from './module-error.ts';
import type { PackageJson } from './package-json.ts';

/**
 * The target of an "exports" or "imports" entry: a file of this package or, for "imports" only,
 * another package.
 */
export type Target = { readonly path: string } | { readonly specifier: string };

interface Question {
  readonly from: PackageJson;
  /** The requested key, such as `./lib/a.js` or `#db`. */
  readonly asked: string;
  readonly conditions: ReadonlySet<string>;
  readonly section: 'exports' | 'imports';
  /** The importing file, for error messages. */
  readonly by: string;
}

const FORBIDDEN_SEGMENT = /(?:^|[\\/])(?:\.{1,2}|node_modules)(?:[\\/]|$)/i;

/** Resolves `subpath` (`.` or `./…`) to a file through a package's "exports". */
export function exportsTarget(
  from: PackageJson,
  subpath: string,
  conditions: ReadonlySet<string>,
  by: string,
): string {
  const question: Question = { from, asked: subpath, conditions, section: 'exports', by };
  const found = lookUp(entriesOf(from), question);
  if (found !== null && found !== undefined && 'path' in found) return found.path;
  const what =
    subpath === '.'
      ? 'No "exports" main defined'
      : `Package subpath '${subpath}' is not defined by "exports"`;
  throw moduleError(
    'ERR_PACKAGE_PATH_NOT_EXPORTED',
    `${what} in ${join(from.folder, 'package.json')}${importedFrom(by)}`,
  );
}

/** Resolves a specifier such as `#db` through a package's "imports". */
export function importsTarget(
  from: PackageJson | null,
  specifier: string,
  conditions: ReadonlySet<string>,
  by: string,
): Target {
  if (specifier === '#' || specifier.startsWith('#/') || specifier.endsWith('/'))
    throw moduleError(
      'ERR_INVALID_MODULE_SPECIFIER',
      `Invalid module "${specifier}" is not a valid internal imports specifier name${importedFrom(by)}`,
      TypeError,
    );
  if (from !== null && isObject(from.imports)) {
    const question: Question = { from, asked: specifier, conditions, section: 'imports', by };
    const found = lookUp(from.imports, question);
    if (found !== null && found !== undefined) return found;
  }
  const where = from === null ? '' : ` in package ${join(from.folder, 'package.json')}`;
  throw moduleError(
    'ERR_PACKAGE_IMPORT_NOT_DEFINED',
    `Package import specifier "${specifier}" is not defined${where}${importedFrom(by)}`,
    TypeError,
  );
}

/**
 * Normalizes "exports" to a map of subpaths. A package with a single entry point may omit the map.
 */
function entriesOf(from: PackageJson): Readonly<Record<string, unknown>> {
  const { exports } = from;
  if (!isObject(exports)) return { '.': exports };
  const keys = Object.keys(exports);
  const subpaths = keys.filter((key) => key.startsWith('.')).length;
  if (subpaths === 0) return { '.': exports };
  if (subpaths === keys.length) return exports;
  throw moduleError(
    'ERR_INVALID_PACKAGE_CONFIG',
    `Invalid package config ${join(from.folder, 'package.json')}. "exports" cannot contain some keys starting with '.' and some not.`,
  );
}

function lookUp(
  entries: Readonly<Record<string, unknown>>,
  question: Question,
): Target | null | undefined {
  const { asked } = question;
  if (Object.hasOwn(entries, asked) && !asked.includes('*') && !asked.endsWith('/'))
    return targetOf(entries[asked], null, question);
  let best: { readonly key: string; readonly star: number; readonly match: string } | null = null;
  for (const key of Object.keys(entries)) {
    const star = key.indexOf('*');
    if (star === -1 || star !== key.lastIndexOf('*')) continue;
    const tail = key.slice(star + 1);
    if (asked.length < key.length || !asked.startsWith(key.slice(0, star)) || !asked.endsWith(tail))
      continue;
    // The pattern with the longest prefix before `*` wins, and then the longest key.
    if (best === null || star > best.star || (star === best.star && key.length > best.key.length))
      best = { key, star, match: asked.slice(star, asked.length - tail.length) };
  }
  return best === null ? undefined : targetOf(entries[best.key], best.match, question);
}

/** Returns null if the package blocks the path, and undefined if no condition matched. */
function targetOf(
  target: unknown,
  match: string | null,
  question: Question,
): Target | null | undefined {
  if (target === null) return null;
  if (typeof target === 'string') return fileOf(target, match, question);
  if (Array.isArray(target)) return firstOf(target, match, question);
  if (!isObject(target)) throw invalidTarget(target, question);
  for (const [condition, inner] of Object.entries(target)) {
    if (condition !== 'default' && !question.conditions.has(condition)) continue;
    const found = targetOf(inner, match, question);
    if (found !== undefined) return found;
  }
  return undefined;
}

function firstOf(
  targets: readonly unknown[],
  match: string | null,
  question: Question,
): Target | null | undefined {
  let last: unknown = targets.length === 0 ? null : undefined;
  for (const target of targets) {
    try {
      const found = targetOf(target, match, question);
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

function fileOf(target: string, match: string | null, question: Question): Target {
  const filled = match === null ? target : target.replaceAll('*', () => match);
  if (!target.startsWith('./')) {
    if (
      question.section === 'imports' &&
      !/^(?:\/|\.\.\/)/.test(target) &&
      !/^\w+:\/\//.test(target)
    )
      return { specifier: filled };
    throw invalidTarget(target, question);
  }
  if (FORBIDDEN_SEGMENT.test(target.slice(2))) throw invalidTarget(target, question);
  if (match !== null && FORBIDDEN_SEGMENT.test(match))
    throw moduleError(
      'ERR_INVALID_MODULE_SPECIFIER',
      `Invalid module "${question.asked}" request is not a valid match for "${target}" in the "${question.section}" of ${join(question.from.folder, 'package.json')}${importedFrom(question.by)}`,
      TypeError,
    );
  const path = filled.includes('%') ? decodeURIComponent(filled) : filled;
  return { path: join(question.from.folder, path.replaceAll('/', sep)) };
}

function invalidTarget(target: unknown, { from, asked, section, by }: Question): Error {
  const hint =
    typeof target === 'string' && !target.startsWith('./') ? '; targets must start with "./"' : '';
  return moduleError(
    'ERR_INVALID_PACKAGE_TARGET',
    `Invalid "${section}" target ${JSON.stringify(target)} defined for '${asked}' in the package config ${join(from.folder, 'package.json')}${importedFrom(by)}${hint}`,
  );
}

const importedFrom = (by: string): string => (by === '' ? '' : ` imported from ${by}`);

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
