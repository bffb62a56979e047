// Reads environment files by the rules of Node.js, dotenv and env-cmd, which differ in their quotes
// and in the lines that they accept.
import { statSync } from 'node:fs';
import { parseEnv } from 'node:util';

import { parse as parseDotenv } from 'dotenv';

import { addVariables, isInside, listAncestors } from '../../../util/index.ts';
import {
  createNotFoundError,
  getKind,
  getLine,
  PROJECT_FILES,
  ProjectError,
  readManifest,
  readText,
  showPath,
} from '../files/index.ts';
import type { Variables } from './invocation.ts';

export type EnvSyntax = 'node' | 'dotenv' | 'env-cmd';

export interface Assignment {
  readonly name: string;
  readonly value: string;
  readonly isSingleQuoted?: boolean;
  /** Returns `file:line`. */
  readonly locate: () => string;
}

type Entry = Omit<Assignment, 'locate'> & { readonly offset: number };

const MAX_FILE_BYTES = 1_000_000;
/** Packages that read environment files with dotenv. */
const DOTENV_PACKAGE = /dotenv|^(?:@nestjs\/config|@fastify\/env|env-schema)$/;
/** Matches an assignment, whose quoted value may span lines, or a comment. */
const NODE_ENTRY =
  /^[ \t]*(?:(?:export[ \t]+)?[\w.-]+[ \t]*=[ \t]*(?:"[^"]*"|'[^']*'|`[^`]*`)?|#).*$/gm;
const DOTENV_ENTRY_START = /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*[=:][ \t]*('?)/gm;

/** Returns the syntax of the project that a directory belongs to. */
export function chooseEnvSyntax(folder: string): EnvSyntax {
  for (const parent of listAncestors(folder)) {
    const { dependencies, devDependencies } = readManifest(parent, PROJECT_FILES) ?? {};
    const names = Object.keys({ ...dependencies, ...devDependencies });
    if (names.some((name) => DOTENV_PACKAGE.test(name))) return 'dotenv';
    // A package.json above the project must not change a run.
    if (parent === process.cwd() || isInside(parent, process.cwd())) break;
  }
  return 'node';
}

export function readEnvFile(file: string, syntax: EnvSyntax): Variables {
  return Object.fromEntries(readAssignments(file, syntax).map(({ name, value }) => [name, value]));
}

/** Lists the assignments in the order of their lines. */
export function readAssignments(file: string, syntax: EnvSyntax): Assignment[] {
  const example = ['.example', '.sample'].find((end) => getKind(file + end) === 'file');
  if (example !== undefined && getKind(file) === null)
    throw createNotFoundError(file, `Create it from ${showPath(file + example)}.`);
  if (getKind(file) === 'file' && statSync(file).size > MAX_FILE_BYTES)
    throw new ProjectError('the file is larger than 1 MB', 'Check the path.', showPath(file));
  const text = readText(file);
  const locate = (offset: number): string => `${showPath(file)}:${getLine(text, offset)}`;
  const parse = { node: parseNodeFile, dotenv: parseDotenvFile, 'env-cmd': parseEnvCmdFile }[
    syntax
  ];
  const entries: readonly Entry[] = parse(text, locate);
  addVariables(entries.map(({ name, value }) => [name, value]));
  return entries.map(({ offset, ...entry }) => ({ ...entry, locate: () => locate(offset) }));
}

function parseNodeFile(text: string, locate: (offset: number) => string): Entry[] {
  // Node.js would join such a line to the name on the next one, and so lose that variable.
  const stray = text.replaceAll(NODE_ENTRY, (entry) => ' '.repeat(entry.length)).search(/\S/);
  if (stray >= 0)
    throw new ProjectError(
      'expected NAME=value',
      'Correct the line, or start it with # to make it a comment.',
      locate(stray),
    );
  return [...text.matchAll(NODE_ENTRY)].flatMap(({ 0: entry, index: offset }) =>
    Object.entries(parseEnv(`${entry.trim().replace(/^([^=]*?)\s*=\s*/, '$1=')}\n`)).map(
      ([name, value = '']) => ({ name, value, offset }),
    ),
  );
}

/** dotenv returns only values. Errors also need the line, and dotenvx the kind of quotes. */
function parseDotenvFile(text: string): Entry[] {
  const starts = new Map([...text.matchAll(DOTENV_ENTRY_START)].map((start) => [start[1], start]));
  return Object.entries(parseDotenv(text, { fast: true })).map(([name, value]) => {
    const start = starts.get(name);
    return { name, value, isSingleQuoted: start?.[2] === "'", offset: start?.index ?? 0 };
  });
}

/** A value ends with its line, and a quoted one at the last quote. */
function parseEnvCmdFile(text: string): Entry[] {
  return [...text.matchAll(/^(?![ \t]*#)(?:export )?([^=\n]+)=(.*)$/gm)].map(
    ({ 1: name, 2: rest, index }) => {
      const written = rest!.trim();
      const value = /^["']/.test(written)
        ? written.slice(1, written.lastIndexOf(written[0]!))
        : written.split('#', 1)[0]!.trim();
      return { name: name!.trim(), value: value.replaceAll('\\n', '\n'), offset: index };
    },
  );
}
