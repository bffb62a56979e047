import { readdirSync } from 'node:fs';

import { compileScenario, runScenario, type SimulationModule } from 'splitbrain';

const FOLDER = new URL('../../examples/', import.meta.url);

/** Loads the bundled example simulations, as pairs of file name and simulation. */
export async function shippedSimulations(): Promise<
  readonly (readonly [string, SimulationModule])[]
> {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith('.sim.ts'));
  return Promise.all(
    files.map(async (file) => {
      const module = (await import(new URL(file, FOLDER).href)) as {
        readonly default: SimulationModule;
      };
      return [file, module.default] as const;
    }),
  );
}

/** Runs one seed, optionally with a planted bug, and returns the violations. */
export function violations(
  { protocol, scenario }: SimulationModule,
  seed: number,
  bug?: string,
): readonly string[] {
  const text = JSON.stringify({ ...scenario, ...(bug === undefined ? {} : { bug }) });
  const compiled = compileScenario(text, scenario.name, { [scenario.protocol]: protocol });
  return runScenario(compiled, { seed: String(seed), judgeBug: false }).properties.flatMap(
    ({ name, verdict, sentence }) =>
      verdict === 'violated' ? [`${name}, seed ${seed}: ${sentence}`] : [],
  );
}
