import { expect, test } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { http } from '../../../src/api/services.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';

/**
 * Returns the outcomes of requests sent about every 100 ms to a service that takes 60 ms, with one
 * fault active from 200 ms to 500 ms.
 */
async function runWithFault(fault: object) {
  const outcomes: string[] = [];
  const own = simulation({
    name: 'sockets',
    services: { web: http({ 'GET /': { status: 200 } }, { latencyMs: [60, 60] }) },
    async client({ http: ask, wait }) {
      for (let asked = 0; asked < 14; asked += 1) {
        const error = await ask.get('web', '/').then(
          () => 'answered',
          (reason: unknown) => (reason as NodeJS.ErrnoException).code ?? String(reason),
        );
        outcomes.push(error);
        await wait('30ms');
      }
    },
    duration: '2s',
  });
  await waitForServices();
  const document = {
    ...own.scenario,
    liveness: 'none',
    network: { latency: '1ms' },
    faults: [{ id: 'it', at: '200ms', for: '300ms', ...fault }],
  };
  const scenario = compileScenario(JSON.stringify(document), 'sockets.yaml', {
    sockets: own.protocol,
  });
  const { faults, failures } = await onNextMacrotask(() => runScenario(scenario, { seed: '1' }));
  expect(failures).toEqual([]);
  return { heard: outcomes, effect: faults[0]!.effect };
}

test('reset-connections aborts a pending response, and new connections work', async () => {
  const { heard: outcomes, effect } = await runWithFault({
    kind: 'reset-connections',
    target: 'web',
  });
  expect(outcomes.filter((one) => one !== 'answered')).toEqual(['ECONNRESET']);
  expect(effect).toBe(1);
});

test('DNS lookups fail with EAI_AGAIN during a DNS failure', async () => {
  const { heard: outcomes, effect } = await runWithFault({
    kind: 'dns-failure',
    target: 'client1',
  });
  expect(new Set(outcomes)).toEqual(new Set(['answered', 'EAI_AGAIN']));
  expect(outcomes.at(-1)).toBe('answered');
  expect(effect).toBe(outcomes.filter((one) => one === 'EAI_AGAIN').length);
});
