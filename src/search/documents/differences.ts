import { canonicalJson } from '../../history/index.ts';
import { isMapping } from '../../util/index.ts';

/** A setting that is not the same in all of several scenarios. */
export interface SettingDifference {
  readonly path: readonly string[];
  /** The value in each scenario, or undefined where it is not set. */
  readonly values: readonly unknown[];
}

/** The keys that describe a scenario or state what it expects. They do not change the system. */
export const DESCRIPTIVE_KEYS: readonly string[] = [
  'name',
  'title',
  'claim',
  'source',
  'baseline',
  'tags',
  'edited',
  'origin',
  'require',
  'assumes',
  'properties',
  'checks',
  'acceptedDifferences',
  'skippedRoutes',
  'requiredMarks',
  'liveness',
];

/** Omitting one of these sections selects the default of each setting in it. */
const SECTIONS: readonly string[] = ['config', 'network', 'disk'];

/**
 * Lists the settings that differ between parsed scenario files. A list counts as one setting, and
 * so does a mapping that some of the scenarios omit.
 */
export function listSettingDifferences(documents: readonly object[]): SettingDifference[] {
  return listDifferencesBelow([], documents).filter(
    ({ path }) => !DESCRIPTIVE_KEYS.includes(path[0]!),
  );
}

function listDifferencesBelow(
  path: readonly string[],
  values: readonly unknown[],
): SettingDifference[] {
  if (new Set(values.map((value) => (value === undefined ? '' : canonicalJson(value)))).size <= 1)
    return [];
  const mappings = SECTIONS.includes(path.join('.')) ? values.map((value) => value ?? {}) : values;
  if (!mappings.every((value) => isMapping(value))) return [{ path, values }];
  const keys = new Set(mappings.flatMap((mapping) => Object.keys(mapping)));
  return [...keys].flatMap((key) =>
    listDifferencesBelow(
      [...path, key],
      mappings.map((mapping) => (Object.hasOwn(mapping, key) ? mapping[key] : undefined)),
    ),
  );
}
