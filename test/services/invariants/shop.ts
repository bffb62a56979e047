import assert from 'node:assert/strict';

import { http } from '../../../src/api/services.ts';
import type { InvariantCheck } from '../../../src/services/spec/invariant-options.ts';
import type { SimulationDefinition } from '../../../src/services/define/define-simulation.ts';
import type { ServiceClient } from '../../../src/services/spec/service-options.ts';

export const locate = (file: string): URL => new URL(`programs/${file}`, import.meta.url);

export function createShop(
  env: Record<string, string> = {},
): Required<Pick<SimulationDefinition, 'services'>> & { readonly duration: string } {
  return {
    services: {
      api: { entry: locate('shop.mjs'), env },
      payments: http({ 'POST /v1/charges': { status: 201 } }),
    },
    duration: '1s',
  };
}

export async function orderOnce({ http, wait }: ServiceClient): Promise<void> {
  await wait('100ms');
  await http.post('api', '/orders');
}

export const chargedOnce: InvariantCheck = ({ responses, effects }) => {
  const charges = effects('payments', 'POST /v1/charges');
  for (const { body: order } of responses('POST /orders').filter(({ ok }) => ok))
    assert.equal(charges.filter(({ body }) => body.orderId === order.id).length, 1, 'charges');
};
