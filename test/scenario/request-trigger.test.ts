import { stringify } from 'yaml';
import { expect, it } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { simulation } from '../../src/scenario/spec/define-simulation.ts';
import { runScenario } from '../../src/scenario/run/run.ts';
import { waitForServices } from '../../src/scenario/spec/services.ts';
import { http, redis } from '../../src/api/services.ts';
import { onNextMacrotask } from '../../src/sim/engine/promise-jobs.ts';

type On = 'sent' | 'delivered' | 'answered';

/** Returns how many of three orders the shop handled if it loses power at the second. */
async function countHandledOrders(request: string, on: On): Promise<number> {
  const shop = http({ 'POST /orders/:id': { status: 201 } }, { latencyMs: 10 });
  const { protocol, scenario } = simulation({
    name: 'shop',
    services: {
      idle: { entry: new URL('programs/starts-once.mjs', import.meta.url) },
      shop,
      cache: redis(),
    },
    async client({ http: ask }) {
      for (let id = 1; id <= 3; id += 1) await ask.post('shop', `/orders/${id}`).catch(() => null);
    },
    duration: '1s',
    liveness: 'none',
    faults: [{ id: 'f1', when: { request, on, nth: 2 }, kind: 'power-loss', target: 'shop' }],
  });
  await waitForServices();
  const compiled = compileScenario(stringify(scenario), 'shop.yaml', { shop: protocol });
  await onNextMacrotask(() => runScenario(compiled, { seed: '1' }));
  return shop.requests.length;
}

it('a fault starts when the n-th matching request is sent, delivered or answered', async () => {
  expect(await countHandledOrders('POST /orders/*', 'delivered')).toBe(1);
  expect(await countHandledOrders('POST /orders/*', 'answered')).toBe(2);
  expect(await countHandledOrders('GET *', 'delivered')).toBe(3);
});
