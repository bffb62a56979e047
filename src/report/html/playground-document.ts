import { canonicalJson } from '../../history/index.ts';
import { compileSource, PROTOCOLS, runScenario } from '../../scenario/index.ts';
import { withExplicitFaults, withoutSuiteTag, type ScenarioDocument } from '../../search/index.ts';
import type { Fault } from '../../sim/index.ts';
import { omit } from '../../util/index.ts';

/** A full trace takes about 1 kB of memory for each event. */
export const MAX_PLAYGROUND_EVENTS = 200_000;

interface RunInputs {
  readonly scenarioText: string;
  readonly seed: string;
  /** Null if the run has the scenario's own faults. */
  readonly schedule: readonly Fault[] | null;
}

/**
 * Returns a scenario whose default run is the given one, so that the playground can open it.
 * @param changes How the run differs from the one that the scenario's claim describes.
 */
export function createPlaygroundDocument(
  { scenarioText, seed, schedule }: RunInputs,
  file: string,
  changes: readonly string[],
): ScenarioDocument {
  const { document, scenario } = compileSource(scenarioText, file, PROTOCOLS);
  const hasOwnFaults =
    schedule === null ||
    canonicalJson(schedule) ===
      canonicalJson(runScenario(scenario, { seed, untilEvent: 0 }).schedule);
  const exact = withoutSuiteTag(
    hasOwnFaults ? document : withExplicitFaults(omit(document, 'faults'), schedule),
  );
  if (changes.length === 0) return { ...exact, seed };
  return {
    ...omit(exact, 'claim', 'baseline'),
    seed,
    title: `${document.name}, ${changes.join(', ')}`,
  };
}
