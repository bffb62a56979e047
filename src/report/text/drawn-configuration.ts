import type { ScenarioDocument } from '../../search/documents/document.ts';
import { writeScenario } from '../../search/documents/write-scenario.ts';

/** The scenario keys that swarm testing randomizes. */
const DRAWN = [
  'topology',
  'config',
  'network',
  'disk',
  'ties',
  'liveness',
  'workload',
  'faults',
  'nemesis',
] as const;

/** Formats the randomized part of a configuration as the lines of a scenario file. */
export function drawnConfiguration(document: ScenarioDocument): string[] {
  const drawn = Object.fromEntries(
    DRAWN.flatMap((key) => (document[key] === undefined ? [] : [[key, document[key]]])),
  ) as unknown as ScenarioDocument;
  return writeScenario(drawn).trimEnd().split('\n');
}
