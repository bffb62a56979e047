// A bare assignment such as `Promise = require('bluebird')` would change the host's global object,
// or only one file's copy of an injected global. The loader rewrites it as an assignment to the
// process's global object. Parsing every file would be slow, so a text search selects the files.

import type { Program } from 'acorn';

import { blockNames, variableNames } from './declared-names.ts';

/** Matches from the `=` backward, which is much faster than trying every name. */
const ASSIGNMENT =
  /=(?![=>])(?<=(?<![\w$.]|(?:var|let|const) )([\w$]+)\s*(?:\|\||&&|\?\?)?=|(\(\s*\{[^{}]{1,200}\}|[;\n]\s*\[[^[\]]{1,200}\])\s*=)|delete (\w+)(?![\w.[?])/g;

/**
 * Whether the code may assign or delete one of `names` as a bare identifier. A package is trusted
 * to mean its own variable if it declares one of that name.
 */
export function mayAssignGlobal(
  code: string,
  names: ReadonlySet<string>,
  isPackage: boolean,
): boolean {
  const found = new Set<string>();
  for (const [, name, pattern, deleted] of code.matchAll(ASSIGNMENT))
    for (const each of pattern?.split(/\W+/) ?? [name ?? deleted!])
      if (names.has(each)) found.add(each);
  const isDeclared = (name: string): boolean =>
    new RegExp(`(?:var|let|const|function|,\\r?\\n)\\s+${name}\\b`).test(code);
  return [...found].some((name) => !isPackage || !isDeclared(name));
}

/** Returns those of `names` that no top-level declaration hides. */
export function omitDeclared(names: ReadonlySet<string>, { body }: Program): Set<string> {
  const statements = body.map((node) => ('declaration' in node && node.declaration) || node);
  const free = new Set(names);
  for (const name of blockNames(statements)) free.delete(name);
  for (const node of statements) {
    const imported = node.type === 'ImportDeclaration' ? node.specifiers : [];
    for (const { local } of imported) free.delete(local.name);
    for (const name of variableNames(node)) free.delete(name);
  }
  return free;
}
