// A Compose file can read variables of the shell that started splitbrain. A saved run stores the
// ones that were read, except for secrets, so that it replays in any shell that has those.
import { resolve } from 'node:path';

import { recordInput, selectVariables } from './host-inputs.ts';
import { addVariables, isMasked, mapValues, MASK, omit } from '../../util/index.ts';

type HostVariables = Readonly<Record<string, string>>;

/** Holds the variables of a saved run as JSON. Worker threads inherit it. */
const RECORDED = 'SPLITBRAIN_HOST_ENV';
/** If the recorded variables have this key, the others still come from the shell. */
const KEEPS_SHELL = '=';

// eslint-disable-next-line determinism/no-module-state -- per thread, like the module cache
let used: HostVariables | undefined;

/** Returns the host's variables whose names match a pattern, in which `*` stands for any text. */
export function readHostVariables(patterns: readonly string[]): HostVariables {
  const text = process.env[RECORDED];
  const recorded = text === undefined ? undefined : (JSON.parse(text) as HostVariables);
  const source =
    recorded === undefined
      ? process.env
      : { ...(KEEPS_SHELL in recorded && process.env), ...omit(recorded, KEEPS_SHELL) };
  for (const pattern of patterns) recordInput('variables', resolve(`$${pattern}`));
  const found = Object.fromEntries(patterns.flatMap((pattern) => selectVariables(source, pattern)));
  addVariables(Object.entries(found));
  used = { ...used, ...found };
  return found;
}

/** Returns the variables that have been read, with masks for secrets, or undefined if no Compose file has been loaded. */
export function getUsedHostVariables(): HostVariables | undefined {
  return used && mapValues(used, (value, name) => (isMasked([name, value]) ? MASK : value));
}

/** Makes Compose files that are read from now on see only these host variables. */
export function restoreHostVariables(recorded: HostVariables): void {
  process.env[RECORDED] ??= serialize(recorded);
}

/**
 * Replaces the variables that were restored before, or returns to the shell. Returns whether they
 * have changed.
 * @param keepsShell Whether the shell still supplies the other variables.
 */
export function replaceHostVariables(
  recorded: HostVariables | undefined,
  keepsShell = false,
): boolean {
  const before = process.env[RECORDED];
  if (recorded === undefined) Reflect.deleteProperty(process.env, RECORDED);
  else process.env[RECORDED] = serialize({ ...recorded, ...(keepsShell && { [KEEPS_SHELL]: '' }) });
  return process.env[RECORDED] !== before;
}

function serialize(recorded: HostVariables): string {
  // A secret was not stored, so it has to come from this shell or from an environment file.
  const entries = Object.entries(recorded).map(([name, value]) => [
    name,
    value.includes(MASK) ? process.env[name] : value,
  ]);
  return JSON.stringify(Object.fromEntries(entries));
}
