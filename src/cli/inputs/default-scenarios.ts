import { existsSync, readdirSync, statSync } from 'node:fs';

import { compareText } from '../../util/index.ts';
import { CommandError } from '../io/exit-codes.ts';
import { listYamlFiles, PROJECT_SCENARIOS } from '../runs/service-files.ts';

/** The names of the project's simulation, which `splitbrain init` writes. */
export const PROJECT_SIMULATIONS: readonly string[] = ['js', 'mjs', 'ts', 'mts'].map(
  (extension) => `splitbrain.sim.${extension}`,
);

/** The folder of the example that `splitbrain init` writes in a project without services. */
export const EXAMPLE_FOLDER = 'simulation';

/** Lists what `run` and `fuzz` run without arguments. */
export function listDefaultScenarios(): string[] {
  const simulations = PROJECT_SIMULATIONS.filter((file) => existsSync(file)).slice(0, 1);
  if (listYamlFiles(PROJECT_SCENARIOS).length > 0) return [...simulations, PROJECT_SCENARIOS];
  return simulations.length > 0 ? simulations : listExampleSimulations();
}

function listExampleSimulations(): string[] {
  if (statSync(EXAMPLE_FOLDER, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  return readdirSync(EXAMPLE_FOLDER)
    .flatMap((name) => {
      if (/\.sim\.[cm]?[jt]s$/.test(name)) return name;
      // `init --adapter` writes a folder for each contract.
      const ofAdapter = `${name}/simulation.mjs`;
      return existsSync(`${EXAMPLE_FOLDER}/${ofAdapter}`) ? ofAdapter : [];
    })
    .sort(compareText)
    .map((name) => `${EXAMPLE_FOLDER}/${name}`);
}

/** @throws CommandError if no scenario is named and the project has none. */
export function withDefaultScenarios(names: readonly string[]): readonly string[] {
  const chosen = names.length > 0 ? names : listDefaultScenarios();
  if (chosen.length > 0) return chosen;
  throw new CommandError(
    `no scenario was named, and this folder has no ${PROJECT_SIMULATIONS[0]!} and nothing in ${PROJECT_SCENARIOS}/ or ${EXAMPLE_FOLDER}/. Create one for your project with \`splitbrain init\`, or see the built-in ones with \`splitbrain list\``,
  );
}
