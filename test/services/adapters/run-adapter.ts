import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { runScenarioAsync, type RunResult, type Scenario } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';

export async function runAdapter(definition: Partial<SimulationDefinition>): Promise<RunResult> {
  const { scenario, protocol } = simulation({ name: 'test', ...definition });
  await waitForServices();
  const compiled = compileDocument({
    document: scenario,
    file: 'test',
    protocols: { test: protocol },
  });
  return (await runScenarioAsync(compiled, { seed: '1' }, () => true))!;
}

/** Returns the scenario that the default search draws for a seed. */
export function generate(definition: Omit<SimulationDefinition, 'name'>, seed: number): Scenario {
  const { scenario, protocol } = simulation({ name: 'test', ...definition });
  const subject = { document: scenario, file: 'test', protocols: { test: protocol } };
  return compileDocument({ ...subject, document: applySwarm(subject, String(seed), false) });
}

/** Lists the properties that are violated, vacuous or inconclusive by themselves. */
export const listFailed = ({ properties }: RunResult): string[] =>
  properties
    .filter((one) => one.verdict !== 'holds' && one.cutShort !== true)
    .map(({ name }) => name);
