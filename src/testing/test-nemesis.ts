import type { NemesisEntry } from '../scenario/compile/nemesis-entry.ts';
import { nemesisOfNodes } from '../scenario/spec/own-simulation.ts';
import type { ServiceOptions } from '../scenario/spec/services.ts';
import { writeDuration } from '../scenario/spec/units.ts';

const MS = 1_000;

/**
 * The faults that a test asks to be drawn. The last third of a run is calm unless the test says otherwise: what it expects at
 * the end needs time to come about.
 */
export function testNemesis(
  { faults, ...options }: ServiceOptions & { readonly faults?: NemesisEntry },
  durationUs: number,
): NemesisEntry | undefined {
  const entry = nemesisOfNodes(faults, options);
  if (entry === undefined) return undefined;
  const untilUs = Math.ceil((2 * durationUs) / 3 / MS) * MS;
  return {
    until: writeDuration(untilUs),
    ...(typeof entry === 'string' ? { profile: entry } : entry),
  };
}
