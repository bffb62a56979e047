// A Compose file can read variables of the shell that started splitbrain. A saved run stores the
// ones that were read, except for secrets, so that it replays in any shell that has those.
import { resolve } from 'node:path';

import { recordInput, selectVariables } from './host-inputs.ts';
import { addVariables, isMasked, mapValues, MASK } from '../../util/index.ts';

type HostVariables = Readonly<Record<string, string>>;

/** Holds the variables of a saved run as JSON. Worker threads inherit it. */
const RECORDED = 'SPLITBRAIN_HOST_ENV';

// eslint-disable-next-line determinism/no-module-state -- per thread, like the module cache
let used: HostVariables | undefined;

/** Returns the host's variables whose names match a pattern, in which `*` stands for any text. */
export function readHostVariables(patterns: readonly string[]): HostVariables {
  const recorded = process.env[RECORDED];
  const source = recorded === undefined ? process.env : (JSON.parse(recorded) as HostVariables);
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
  // A secret was not stored, so it has to come from this shell or from an environment file.
  const entries = Object.entries(recorded).map(([name, value]) => [
    name,
    value.includes(MASK) ? process.env[name] : value,
  ]);
  process.env[RECORDED] ??= JSON.stringify(Object.fromEntries(entries));
}
