import type { Scenario } from '../scenario.ts';
import type { Plan } from './planned-run.ts';

export function getPlan(scenario: Scenario, seed: string): Plan {
  return {
    runCount: 0,
    siteCount: 0,
    getRun: () => {
      throw new RangeError(`${scenario.name} has no plan for seed ${seed}`);
    },
  };
}
