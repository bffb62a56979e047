import { existsSync } from 'node:fs';

import { CommandError } from '../io/exit-codes.ts';
import { listYamlFiles, PROJECT_SCENARIOS } from '../runs/service-files.ts';

/** The names of the project's simulation, which `splitbrain init` writes. */
export const PROJECT_SIMULATIONS: readonly string[] = ['js', 'mjs', 'ts', 'mts'].map(
  (extension) => `splitbrain.sim.${extension}`,
);

/** Lists what `run` and `fuzz` run without arguments. */
export function listDefaultScenarios(): string[] {
  const simulations = PROJECT_SIMULATIONS.filter((file) => existsSync(file)).slice(0, 1);
  return listYamlFiles(PROJECT_SCENARIOS).length > 0
    ? [...simulations, PROJECT_SCENARIOS]
    : simulations;
}

/** @throws CommandError if no scenario is named and the project has none. */
export function withDefaultScenarios(names: readonly string[]): readonly string[] {
  const chosen = names.length > 0 ? names : listDefaultScenarios();
  if (chosen.length > 0) return chosen;
  throw new CommandError(
    `no scenario was named, and this folder has no ${PROJECT_SIMULATIONS[0]!} and none in ${PROJECT_SCENARIOS}/. Create one for your project with \`splitbrain init\`, or see the built-in ones with \`splitbrain list\``,
  );
}
