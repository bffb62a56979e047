// Users write every kind of fault under `faults`. In memory, searches and the shrinker keep the
// scheduled faults (`faults`) apart from the profile (`nemesis`), which files may do as well.
import { isAutoProfile } from '../../sim/index.ts';
import { OPTIONAL_CHECKS } from '../model/resilience-checks.ts';
import type { Problems } from './problems.ts';
import type { ScenarioFile } from './schema.ts';
import { isMapping, type Path } from '../../util/index.ts';
import type { FaultEntry, ScheduledFault, WrittenSpec } from './spec-schema.ts';

type WrittenFaults = Pick<WrittenSpec, 'faults' | 'nemesis'>;
type StoredFaults = Pick<ScenarioFile, 'faults' | 'nemesis'>;

/**
 * Converts `faults` to the stored form, and keeps all other keys.
 * @throws ScenarioError if both `faults` and `nemesis` hold a profile.
 */
export function splitFaults<Spec extends WrittenFaults>(
  spec: Spec,
  problems: Problems,
): Omit<Spec, 'faults' | 'nemesis'> & StoredFaults {
  const { faults, ...rest } = spec;
  const { list, profile } = separate(faults);
  if (profile !== undefined && spec.nemesis !== undefined) {
    const fix = 'remove `nemesis`, and keep the profile under `faults`';
    problems.add([], '`faults` and `nemesis` both set a profile', fix, 'nemesis');
    problems.throwIfAny();
  }
  return {
    ...(list === undefined ? rest : { ...spec, faults: assignIds(list) }),
    ...(profile !== undefined && { nemesis: profile }),
  } as Omit<Spec, 'faults' | 'nemesis'> & StoredFaults;
}

/** The inverse of {@link splitFaults}. */
export function joinFaults({ faults = [], nemesis }: StoredFaults): WrittenSpec['faults'] {
  if (nemesis === undefined) return faults;
  if (faults.length === 0) return nemesis;
  return { ...(typeof nemesis === 'string' ? { profile: nemesis } : nemesis), scheduled: faults };
}

function separate(faults: WrittenSpec['faults']): {
  readonly list?: ScheduledFault[] | undefined;
  readonly profile?: WrittenSpec['nemesis'];
} {
  if (faults === 'none') return { list: [] };
  if (Array.isArray(faults)) return { list: faults };
  if (!isMapping(faults) || faults.scheduled === undefined) return { profile: faults };
  const { scheduled: list, ...profile } = faults;
  return Object.keys(profile).length === 0 ? { list } : { list, profile };
}

function assignIds(faults: readonly ScheduledFault[]): FaultEntry[] {
  const taken = new Set(faults.map(({ id }) => id));
  return faults.map(({ id, ...fault }, index) => ({
    id: id ?? takeFaultId(taken, index),
    ...fault,
  }));
}

/** Returns the first free id from `f<index + 1>` on, and adds it to `taken`. */
export function takeFaultId(taken: Set<string | undefined>, index: number): string {
  let number = index + 1;
  while (taken.has(`f${number}`)) number += 1;
  taken.add(`f${number}`);
  return `f${number}`;
}

/**
 * The profile `default` targets the leader of a consensus protocol. User-defined nodes get the
 * profile `nodes` instead, and services get `services`, which also interrupts writes to files.
 */
export function resolveDefaultProfile<Spec extends StoredFaults>(
  spec: Spec,
  profile: 'nodes' | 'services',
): Spec {
  const entry = typeof spec.nemesis === 'string' ? { profile: spec.nemesis } : spec.nemesis;
  if (entry === undefined || (entry.profile ?? 'default') !== 'default') return spec;
  return { ...spec, nemesis: { ...entry, profile } };
}

export function hasAnyFault({ faults = [], nemesis }: StoredFaults): boolean {
  return faults.length > 0 || nemesis !== undefined;
}

const PROFILE_KEYS: Path = ['profile', 'weights', 'gap', 'for', 'aimed', 'from', 'until'];

/**
 * Prepares a document for a change at `path`, so that the change reaches the profile under
 * whichever key the document has it. Modifies the document, and returns the path to set.
 */
export function prepareChange(
  document: Record<string, unknown>,
  path: readonly string[],
  value: unknown,
): readonly string[] {
  const [key, inner] = path;
  const { checks } = document;
  // Setting one check leaves the others as `checks: true` or `checks: false` set them.
  if (key === 'checks' && inner !== undefined && typeof checks === 'boolean')
    document['checks'] = Object.fromEntries(OPTIONAL_CHECKS.map((name) => [name, checks]));
  if (key !== 'faults' && key !== 'nemesis') return path;
  const { list, profile } = separate(document['faults'] as WrittenSpec['faults']);
  if (key === 'faults' && inner === undefined) {
    const wanted = separate(value as WrittenSpec['faults']);
    // A simulation writes `faults: 'auto'`, which its document stores as `nemesis`.
    const clearsProfile =
      value === 'none' ||
      (wanted.list?.length === 0 && isAutoProfile(document['nemesis'] as WrittenSpec['nemesis']));
    if (wanted.profile !== undefined || clearsProfile) delete document['nemesis'];
    return path;
  }
  if (key === 'nemesis' && profile !== undefined && document['nemesis'] === undefined)
    Object.assign(document, { faults: list, nemesis: profile });
  const isOfProfile = PROFILE_KEYS.includes(inner ?? '') && !list?.some(({ id }) => id === inner);
  const isOfList = key === 'faults' && !isOfProfile && inner !== 'scheduled';
  if (isOfList && list !== undefined && isMapping(document['faults']))
    return ['faults', 'scheduled', ...path.slice(1)];
  const hasOwnKey = document['nemesis'] !== undefined || Array.isArray(document['faults']);
  const target = isOfProfile && hasOwnKey ? 'nemesis' : key;
  const name = document[target];
  if (inner !== undefined && typeof name === 'string') document[target] = { profile: name };
  return [target, ...path.slice(1)];
}
