import { isMapping } from '../../util/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';

/** Users write the profile of random faults under `faults`, and documents keep it under `nemesis`. */
function listPaths({ pinned = [] }: ScenarioDocument): string[][] {
  return pinned.flatMap((key) => {
    const path = key.split('.');
    return path[0] === 'faults' ? [path, path.with(0, 'nemesis')] : [path];
  });
}

/** Returns whether the document pins this key, or a mapping that contains it. */
export function isPinned(document: ScenarioDocument, ...key: readonly string[]): boolean {
  return listPaths(document).some((path) => path.every((name, depth) => name === key[depth]));
}

export function pinsFaults(document: ScenarioDocument): boolean {
  return listPaths(document).some(([key]) => key === 'nemesis');
}

/** Gives each pinned key of a generated scenario the value that it has in the original. */
export function restorePins(
  generated: ScenarioDocument,
  original: ScenarioDocument,
): ScenarioDocument {
  return listPaths(original).reduce(
    (document, path) => restore(document, original, path) as ScenarioDocument,
    generated,
  );
}

function restore(
  generated: unknown,
  original: unknown,
  [key, ...rest]: readonly string[],
): unknown {
  if (key === undefined || !isMapping(generated) || Array.isArray(original)) return original;
  const value = restore(generated[key], isMapping(original) ? original[key] : undefined, rest);
  const entries = Object.entries({ ...generated, [key]: value });
  return Object.fromEntries(entries.filter(([, entry]) => entry !== undefined));
}
