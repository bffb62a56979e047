import type { RunResult } from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import { compareSeeds } from './seeds.ts';

/** A property that was violated, but not checked, because the run broke one of its assumptions. */
export interface ExemptionCount {
  readonly scenario: string;
  readonly property: string;
  readonly runs: number;
  /** The smallest of their seeds, and the assumption that its run broke. */
  readonly seed: string;
  readonly reason: string;
}

export interface ExemptionTally {
  /** Keyed by `scenario/property`. Missing if no run had an exemption. */
  exemptions?: Record<string, ExemptionCount>;
}

export function addExemptions(
  tally: ExemptionTally,
  scenario: string,
  seed: string,
  { world }: RunResult,
): void {
  for (const [property, reason] of world.exemptions.reasons)
    addCount(tally, { scenario, property, runs: 1, seed, reason });
}

export function mergeExemptions(total: ExemptionTally, part: ExemptionTally): void {
  for (const count of Object.values(part.exemptions ?? {})) addCount(total, count);
}

/** Lists the exemptions by scenario and property. */
export function listExemptions({ exemptions = {} }: ExemptionTally): ExemptionCount[] {
  return Object.keys(exemptions)
    .sort(compareText)
    .map((key) => exemptions[key]!);
}

function addCount(tally: ExemptionTally, added: ExemptionCount): void {
  const exemptions = (tally.exemptions ??= {});
  const key = `${added.scenario}/${added.property}`;
  const known = exemptions[key];
  const first = known !== undefined && compareSeeds(known.seed, added.seed) < 0 ? known : added;
  exemptions[key] = { ...first, runs: added.runs + (known?.runs ?? 0) };
}
