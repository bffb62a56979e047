import {
  simulation,
  type SimulationDefinition,
} from '../../../src/scenario/define/define-simulation.ts';
import { runScenarioAsync, waitForServices, type RunResult } from '../../../src/scenario/index.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';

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

/** Lists the properties that are violated, vacuous or inconclusive by themselves. */
export const listFailed = ({ properties }: RunResult): string[] =>
  properties
    .filter((one) => one.verdict !== 'holds' && one.cutShort !== true)
    .map(({ name }) => name);
