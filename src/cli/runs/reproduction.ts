import {
  readSubject,
  withExplicitExperiment,
  withExplicitFaults,
  writeScenario,
} from '../../search/index.ts';
import { sharedPath, type ExportOptions } from '../../report/index.ts';
import { getBaseSeed, getProtocolFile, type RunResult } from '../../scenario/index.ts';
import { readTextFile } from '../../util/index.ts';
import { copyGeneratedServices } from './generated-services.ts';
import type { OpenedRun } from './open-run.ts';
import { readText } from '../inputs/find-scenarios.ts';

/**
 * Returns the files that the reader of an export needs to reproduce a run. An edited schedule is
 * written into the scenario.
 */
export function describeReproduction(
  { keptOnlyIn, scenarioText, scenario }: OpenedRun,
  { schedule, seed, experiment }: RunResult,
): Pick<ExportOptions, 'scenarioText' | 'seed' | 'project'> {
  const code = getProtocolFile(scenario.subject.name);
  if (keptOnlyIn === null && code === null) return { scenarioText };
  const { document } = readSubject(scenarioText, scenario.file ?? scenario.name);
  const explicit =
    experiment === undefined
      ? withExplicitFaults(document, schedule)
      : withExplicitExperiment(document, experiment.experiment);
  const exact = keptOnlyIn === null ? document : explicit;
  if (code === null) return { scenarioText: writeScenario(exact) };
  const copy = copyGeneratedServices(code, '.');
  const file = sharedPath(copy?.file ?? code);
  const isServices = /\.ya?ml$/i.test(code);
  return {
    scenarioText: writeScenario({ ...exact, protocolFile: file }),
    // The name of a planned run would add its faults to the explicit ones.
    seed: keptOnlyIn === null ? seed : getBaseSeed(scenario, seed),
    project: {
      file,
      servicesText: isServices ? (copy?.text ?? readTextFile(code)) : null,
      isGenerated: copy !== null,
      isScenario: isServices && keptOnlyIn === null && readText(code) === scenarioText,
    },
  };
}
