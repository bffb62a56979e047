import { stringify } from 'yaml';
import { expect, it } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { TriggerEntry } from '../../../src/scenario/spec/schema.ts';
import { toFaultEntry } from '../../../src/scenario/compile/write-fault.ts';
import { parseSchedule } from '../../../src/scenario/compile/schedule-file.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { http, redis } from '../../../src/api/services.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';

type When = Extract<TriggerEntry, { request: string }>;

/**
 * Returns how many of three orders the shop handled if it loses power when the trigger fires. The
 * orders are 200 ms apart, and a harmless fault starts between the first two.
 */
async function countHandledOrders(when: When): Promise<number> {
  const shop = http({ 'POST /orders/:id': { status: 201 } }, { latencyMs: 10 });
  const { protocol, scenario } = simulation({
    name: 'shop',
    services: {
      idle: { entry: new URL('programs/starts-once.mjs', import.meta.url) },
      shop1: shop,
      cache: redis(),
    },
    async client({ http: ask, wait }) {
      for (let id = 1; id <= 3; id += 1)
        await Promise.all([ask.post('shop1', `/orders/${id}`).catch(() => null), wait('200ms')]);
    },
    duration: '1s',
    liveness: 'none',
    faults: [
      { id: 'f1', when, kind: 'power-loss', target: 'shop1' },
      { id: 'f2', at: '150ms', kind: 'pause', target: 'cache' },
    ],
  });
  await waitForServices();
  const compiled = compileScenario(stringify(scenario), 'shop.yaml', { shop: protocol });
  // The trigger survives a scenario file and a schedule.json.
  expect(toFaultEntry(compiled.faults[0]!).when).toEqual(when);
  expect(parseSchedule(JSON.stringify(compiled.faults), 'schedule.json', compiled)).toEqual(
    compiled.faults,
  );
  await onNextMacrotask(() => runScenario(compiled, { seed: '1' }));
  return shop.requests.length;
}

it('a fault starts when the n-th matching request is sent, delivered or answered', async () => {
  expect(await countHandledOrders({ request: 'POST /orders/*', nth: 2 })).toBe(1);
  expect(await countHandledOrders({ request: 'post /ORDERS/*', on: 'answered', nth: 2 })).toBe(2);
  expect(await countHandledOrders({ request: 'GET *' })).toBe(3);
});

it.each<[When, number]>([
  [{ request: 'connect', to: 'shop', on: 'sent' }, 0],
  [{ request: '*', since: '350ms' }, 2],
  [{ request: '*', sinceFault: 'f2' }, 1],
  [{ request: '*', nth: 2, before: '150ms' }, 3],
  [{ request: '*', sinceFault: 'f2', within: '10ms' }, 3],
  [{ request: '*', newConnection: true }, 0],
  [{ request: 'POST /orders/2', since: '150ms', newConnection: true }, 1],
])('the trigger %j lets %i orders through', async (when, count) => {
  expect(await countHandledOrders(when)).toBe(count);
});

it.each<[Omit<When, 'request'>, string]>([
  [{ to: 'sho' }, 'unknown node "sho"'],
  [{ sinceFault: 'f9' }, 'unknown fault "f9"'],
  [{ sinceFault: 'f1' }, 'waits for itself'],
  [{ since: '5s' }, 'has ended'],
  [{ since: '500ms', before: '200ms' }, 'has not begun'],
])('the trigger %j is rejected', async (window, message) => {
  await expect(countHandledOrders({ request: '*', ...window })).rejects.toThrow(message);
});
