import { writeScenario, type ScenarioDocument } from '../../search/index.ts';

/** The scenario keys that swarm testing randomizes. */
const RANDOMIZED_KEYS = [
  'topology',
  'config',
  'network',
  'disk',
  'ties',
  'duration',
  'liveness',
  'workload',
  'faults',
  'nemesis',
] as const;

/** Formats the randomized part of a configuration as the lines of a scenario file. */
export function formatSwarmConfiguration(document: ScenarioDocument): string[] {
  const randomized = Object.fromEntries(
    RANDOMIZED_KEYS.flatMap((key) => (document[key] === undefined ? [] : [[key, document[key]]])),
  ) as unknown as ScenarioDocument;
  return writeScenario(randomized).trimEnd().split('\n');
}
