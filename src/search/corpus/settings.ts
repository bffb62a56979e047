// Carries a fix in the settings over to the runs of an entry, which are copies of their source.

import { canonicalJson } from '../../history/index.ts';
import type { RunSource } from '../../scenario/index.ts';
import { isMapping, maskData, omit } from '../../util/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { fromSnapshot, type Snapshot } from '../documents/snapshot.ts';
import { isSuite } from '../documents/suite.ts';

export interface SettingChange {
  /** Such as `faults` or `config.reads`. */
  readonly key: string;
  /** Missing if the key was not set. */
  readonly before?: unknown;
  readonly after?: unknown;
}

/** These define the system. The other keys define the test, and a weaker test is not a fix. */
const SYSTEM_KEYS: readonly string[] = [
  'protocol',
  'bug',
  'config',
  'capacity',
  'topology.servers',
];
const SECTIONS: readonly string[] = ['config', 'topology', 'network', 'disk'];
/** These select runs or verdicts, and change neither the system nor the test. */
const IGNORED_KEYS: readonly string[] = ['seed', 'tags', 'pinned', 'runToEnd'];

export function pickSystemSettings(document: ScenarioDocument): Snapshot {
  const changes = listChanges({}, document).filter(({ key }) => isWithin(key, SYSTEM_KEYS));
  return applyChanges({}, changes);
}

export function listChanges(before: Snapshot, after: Snapshot): SettingChange[] {
  const [old, now] = [flatten(before), flatten(after)];
  // Stored files have their secrets masked.
  const format = (value: unknown): string => canonicalJson(maskData(value ?? null));
  return [...new Set([...old.keys(), ...now.keys()])]
    .filter((key) => !IGNORED_KEYS.includes(key) && format(old.get(key)) !== format(now.get(key)))
    .map((key) => ({ key, before: old.get(key), after: now.get(key) }));
}

export function applyChanges<Document extends Snapshot>(
  document: Document,
  changes: readonly SettingChange[],
): Document {
  const set = (mapping: Snapshot, key: string, value: unknown): Snapshot =>
    value === undefined ? omit(mapping, key) : { ...mapping, [key]: value };
  return changes.reduce<Snapshot>((current, { key, after }) => {
    const [section = key, ...rest] = key.split('.');
    if (rest.length === 0) return set(current, key, after);
    return set(current, section, set((current[section] ?? {}) as Snapshot, rest.join('.'), after));
  }, document) as Document;
}

/** Whether a change in the source would change the system that the original command runs. */
export function changesSystem(
  { key }: SettingChange,
  source: RunSource,
  now: Partial<ScenarioDocument>,
): boolean {
  const overridden = listOverriddenKeys(source);
  const isDrawn =
    key === 'topology.servers' &&
    (source.swarm === true || isSuite(now)) &&
    !isWithin(key, now.pinned ?? []);
  return isWithin(key, SYSTEM_KEYS) && !isWithin(key, overridden) && !isDrawn;
}

/** Returns the source as it was, with the values that `--set` gave to the original run. */
export function restoreSource(source: RunSource, original: ScenarioDocument): ScenarioDocument {
  const written = fromSnapshot(source.settings!, original);
  const keys = listOverriddenKeys(source);
  const overrides = listChanges(written, original).filter(({ key }) =>
    keys.some(
      (one) =>
        isWithin(key, [one]) ||
        isWithin(one, [key]) ||
        (key === 'nemesis' && isWithin(one, ['faults'])),
    ),
  );
  return { ...applyChanges(written, overrides), pinned: [...(written.pinned ?? []), ...keys] };
}

function listOverriddenKeys({ set = [] }: RunSource): string[] {
  return set.map((override) => override.split('=')[0]!);
}

function isWithin(key: string, keys: readonly string[]): boolean {
  return keys.some((one) => key === one || key.startsWith(`${one}.`));
}

function flatten(document: Snapshot): Map<string, unknown> {
  return new Map(
    Object.entries(document).flatMap(([key, value]): [string, unknown][] =>
      SECTIONS.includes(key) && isMapping(value)
        ? Object.entries(value).map(([name, inner]) => [`${key}.${name}`, inner])
        : [[key, value]],
    ),
  );
}
