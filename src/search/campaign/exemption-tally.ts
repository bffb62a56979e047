import {
  describeWeakenings,
  listWeakenings,
  resolvePropertyName,
  type RunResult,
} from '../../scenario/index.ts';
import { compareText } from '../../util/index.ts';
import type { Subject } from '../documents/document.ts';
import { isSuite } from '../documents/suite.ts';
import type { ScenarioCounts } from './scenario-tally.ts';
import { compareSeeds } from './seeds.ts';

/** A property whose violations were excused. */
export interface ExemptionCount {
  readonly scenario: string;
  readonly property: string;
  readonly runs: number;
  /** The smallest of their seeds, and the excuse in its run. */
  readonly seed: string;
  readonly reason: string;
}

export interface ExemptionTally {
  /** Keyed by `scenario/property`. Missing if no run had an exemption. */
  exemptions?: Record<string, ExemptionCount>;
  /** The number of runs with each assumption and each `may-fail`, by scenario. */
  assumed?: Record<string, Record<string, number>>;
}

export function addExemptions(
  tally: ExemptionTally,
  scenario: string,
  seed: string,
  { world }: RunResult,
): void {
  for (const text of listWeakenings(world.scenario)) addAssumed(tally, scenario, text, 1);
  for (const [property, reason] of world.exemptions.reasons)
    addCount(tally, { scenario, property, runs: 1, seed, reason });
}

/** Counts one run as excused or not, and by its cause. */
export function countExcused({ world }: RunResult): Omit<ScenarioCounts, 'runs'> {
  const [cause, ...others] = world.exemptions.causes;
  return {
    excused: Number(cause !== undefined),
    ...(others.length === 0 && cause === 'fault' && { excusedByFaults: 1 }),
    ...(others.length === 0 && cause === 'setting' && { excusedBySettings: 1 }),
  };
}

export function mergeExemptions(total: ExemptionTally, part: ExemptionTally): void {
  for (const count of Object.values(part.exemptions ?? {})) addCount(total, count);
  for (const [scenario, counts] of Object.entries(part.assumed ?? {}))
    for (const [text, runs] of Object.entries(counts)) addAssumed(total, scenario, text, runs);
}

function addAssumed(tally: ExemptionTally, scenario: string, text: string, runs: number): void {
  const counts = ((tally.assumed ??= {})[scenario] ??= {});
  counts[text] = (counts[text] ?? 0) + runs;
}

/** Says what the runs of a scenario assumed or accepted. It is empty if they did neither. */
export function describeAssumed(
  { assumed = {} }: ExemptionTally,
  scenario: string,
  total: number,
): string {
  const counts = Object.hasOwn(assumed, scenario) ? assumed[scenario]! : {};
  const text = describeWeakenings(Object.keys(counts).sort(compareText));
  return Object.values(counts).every((runs) => runs === total) ? text : `in some runs, ${text}`;
}

/** Lists the exemptions by scenario and property. */
export function listExemptions({ exemptions = {} }: ExemptionTally): ExemptionCount[] {
  return Object.keys(exemptions)
    .sort(compareText)
    .map((key) => exemptions[key]!);
}

/**
 * Lists the exemptions of properties that the user has declared to hold. No clean run makes up for
 * one. A suite only declares its levels to have them checked, whichever settings it draws.
 */
export function listDeclaredExemptions(
  tally: ExemptionTally,
  subjects: readonly Subject[],
): ExemptionCount[] {
  const declared = subjects.flatMap(({ document }) =>
    Object.entries(isSuite(document) ? {} : (document.properties ?? {}))
      .filter(([, verdict]) => verdict === 'holds')
      .map(([property]) => `${document.name}/${resolvePropertyName(property)}`),
  );
  return listExemptions(tally).filter((one) =>
    declared.includes(`${one.scenario}/${one.property}`),
  );
}

function addCount(tally: ExemptionTally, added: ExemptionCount): void {
  const exemptions = (tally.exemptions ??= {});
  const key = `${added.scenario}/${added.property}`;
  const known = exemptions[key];
  const first = known !== undefined && compareSeeds(known.seed, added.seed) < 0 ? known : added;
  exemptions[key] = { ...first, runs: added.runs + (known?.runs ?? 0) };
}
