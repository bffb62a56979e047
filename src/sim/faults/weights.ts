// Weights take the names of a schedule. A kind such as `kill` has several nemesis entries, whose
// own names narrow the target or the effect.

import { FAULT_DEFINITIONS, type FaultKind } from './fault-kinds.ts';
import { NEMESIS_KINDS, type NemesisKind, type NemesisProfile } from './nemesis-profile.ts';

/** The entries that share the weight of a kind, unless one entry has that kind's name. */
const ENTRIES_BY_KIND = {
  partition: ['halves'],
  isolate: ['isolate-one'],
  messages: ['drop', 'delay', 'duplicate', 'reorder'],
  kill: ['kill-one'],
  stop: ['stop-one'],
  'rolling-deploy': ['stop-one'],
  'power-loss': ['power-loss-one'],
  pause: ['pause-one'],
  'reset-connection': ['reset-connections'],
} as const satisfies Partial<Record<FaultKind, readonly NemesisKind[]>>;

/** A key of `weights`. */
export type WeightName = keyof typeof ENTRIES_BY_KIND | NemesisKind;

export const WEIGHT_NAMES = [...Object.keys(ENTRIES_BY_KIND), ...NEMESIS_KINDS] as [
  WeightName,
  ...WeightName[],
];

/** The kinds that need a parameter or a target that only the user can choose. */
export const SCHEDULED_ONLY_KINDS: readonly FaultKind[] = FAULT_DEFINITIONS.map(
  ([kind]) => kind,
).filter((kind) => !WEIGHT_NAMES.includes(kind as WeightName));

export function listWeightEntries(name: WeightName): readonly NemesisKind[] {
  return name in ENTRIES_BY_KIND
    ? ENTRIES_BY_KIND[name as keyof typeof ENTRIES_BY_KIND]
    : [name as NemesisKind];
}

/** Converts weights to those of nemesis entries. They keep their order and ratios, and stay whole. */
export function resolveWeights(
  weights: Readonly<Partial<Record<WeightName, number>>>,
): NemesisProfile['weights'] {
  const written = Object.entries(weights) as [WeightName, number][];
  const sizes = new Set(written.map(([name]) => listWeightEntries(name).length));
  const scale = [...sizes].reduce((product, size) => product * size, 1);
  const resolved: Partial<Record<NemesisKind, number>> = {};
  for (const [name, weight] of written) {
    const entries = listWeightEntries(name);
    for (const entry of entries)
      resolved[entry] = (resolved[entry] ?? 0) + (weight * scale) / entries.length;
  }
  return resolved;
}
