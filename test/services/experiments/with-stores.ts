import { stringify } from 'yaml';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { World } from '../../../src/scenario/run/world.ts';
import { CheckPhase } from '../../../src/services/fault-tolerance/check-phase.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import type { Definition } from '../define/service-runs.ts';

/** Runs seed 1, ends the clients' processes, and passes the world to `use`. */
export async function withStores(
  definition: Definition,
  use: (world: World, phase: CheckPhase) => void,
  prepare: (world: World) => void = () => undefined,
): Promise<void> {
  const { protocol, scenario } = simulation({ name: 'test', duration: '2s', ...definition });
  await waitForServices();
  const compiled = compileScenario(stringify(scenario), 'test.yaml', { test: protocol });
  await onNextMacrotask(() => {
    const { world } = runScenario(compiled, { seed: '1', defersChecks: true, prepare });
    world.ignoreViolations();
    const phase = new CheckPhase(world, Infinity);
    phase.wait(1_000);
    use(world, phase);
  });
}
