// Shrunk files and corpus entries store the variables that Compose files read from the shell, as
// run folders do. They are JSON under the key `shell`, next to the fingerprints of the secrets.

import { statSync } from 'node:fs';
import { parse } from 'yaml';

import type { RunEnvironment } from '../../scenario/index.ts';
import { getUsedHostVariables, replaceHostVariables } from '../../sim/index.ts';
import {
  getValueAt,
  isMapping,
  listShellSecrets,
  listValues,
  MASK,
  readTextFile,
} from '../../util/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { printStderr } from '../io/output.ts';
import { listYamlFiles } from './service-files.ts';

type Variables = Readonly<Record<string, string>>;

let restoredFile: string | undefined;

/** Returns the entry to store, or nothing if no Compose file has been loaded. */
export function recordShell(): RunEnvironment {
  const used = getUsedHostVariables();
  return used === undefined ? {} : { shell: JSON.stringify(used) };
}

/**
 * Makes the Compose files that are read from now on see the variables of a stored file. If it has
 * none, they see the shell. Returns whether that is a change.
 */
export function switchShell(file: string): boolean {
  const recorded = readShell(file);
  if (recorded === undefined) return replaceHostVariables(undefined);
  const overridden = listDifferences(recorded, process.env).filter((name) => name in process.env);
  if (overridden.length > 0)
    printStderr(`note: ${file}: using the recorded ${overridden.join(', ')}, not your shell's`);
  // A secret that came from a file on one machine may come from the shell on another.
  const secrets = Object.fromEntries(listShellSecrets().map(([name]) => [name, MASK]));
  return replaceHostVariables({ ...secrets, ...recorded });
}

/** A command loads its code once, so the first stored file among its arguments decides. */
export function restoreShell(args: readonly string[]): void {
  const [first, ...others] = args.filter((file) => readShell(file) !== undefined);
  if (first === undefined) return;
  switchShell(first);
  restoredFile = first;
  for (const file of others) {
    const [used, own] = [readShell(first)!, readShell(file)!];
    const names = new Set([...listDifferences(used, own), ...listDifferences(own, used)]);
    if (names.size > 0)
      throw new CommandError(
        `${first} and ${file} were recorded with different values of ${[...names].join(', ')}: name one at a time`,
      );
  }
}

/** The main thread loads the code of all entries, so it needs every variable that one requires. */
export function restoreCorpusShell(dir: string): void {
  if (statSync(dir, { throwIfNoEntry: false })?.isDirectory() !== true) return;
  const recorded = listYamlFiles(dir).flatMap((file) => Object.entries(readShell(file) ?? {}));
  if (recorded.length > 0) replaceHostVariables(Object.fromEntries(recorded), true);
}

/** A file that a directory or a pattern selects runs with the variables of the shell. */
export function warnIfShellDiffers(file: string): void {
  const recorded = readShell(file);
  if (recorded === undefined || file === restoredFile) return;
  const current = getUsedHostVariables() ?? {};
  const names = new Set([
    ...listDifferences(recorded, current),
    ...listDifferences(current, recorded),
  ]);
  if (names.size > 0)
    printStderr(
      `warning: ${file} was recorded with another value of ${[...names].join(', ')}. To use that value, name this file alone`,
    );
}

function listDifferences(recorded: Variables, other: NodeJS.ProcessEnv): string[] {
  return Object.keys(recorded).filter(
    (name) => ![recorded[name], other[name]].includes(MASK) && recorded[name] !== other[name],
  );
}

function readShell(file: string): Variables | undefined {
  if (!file.endsWith('.yaml')) return undefined;
  const text =
    readStored(file.replace(/\.yaml$/, '.expect.json'), ['environment', 'shell']) ??
    readStored(file, ['origin', 'secrets', 'shell']);
  if (text === undefined) return undefined;
  const variables = typeof text === 'string' ? parseLeniently(text) : text;
  if (isMapping(variables)) return Object.fromEntries(listValues(variables));
  throw new CommandError(`${file}: its "shell" is not a JSON object: correct it, or remove it`);
}

function readStored(file: string, path: readonly string[]): unknown {
  try {
    const text = readTextFile(file);
    return text.includes('shell') ? getValueAt(parseLeniently(text), path) : undefined;
  } catch {
    return undefined; // The command that needs the file reports the error.
  }
}

function parseLeniently(text: string): unknown {
  try {
    return parse(text, { logLevel: 'error' });
  } catch {
    return undefined;
  }
}
