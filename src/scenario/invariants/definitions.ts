import type { InvariantDefinition } from '../../protocols/kit/protocol.ts';
import { readTextFile } from '../../util/text/decode-text.ts';
import type { ScenarioFile } from '../spec/schema.ts';
import { isBuiltInProperty, type CheckSource } from './parse-checks.ts';

/**
 * Lists the invariants that are known before a run. A clients file is loaded only in a run, so a
 * name under `properties` counts as one of its invariants if the file contains it.
 */
export function listInvariantDefinitions(
  { name: source, checkSource }: { readonly name: string; readonly checkSource?: CheckSource },
  { properties = {} }: ScenarioFile,
): InvariantDefinition[] {
  const { checks = [], file = null } = checkSource ?? {};
  const declared = Object.keys(properties).filter(
    (name) => file !== null && !isBuiltInProperty(name) && readTextFile(file).includes(name),
  );
  const names = new Set([...checks.map(({ name }) => name), ...declared]);
  return [...names].map((name) => ({ name, statement: name, source, isAsync: true }));
}
