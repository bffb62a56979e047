import { expect, test } from 'vitest';

import type { ServiceClient } from '../../../src/services/spec/service-options.ts';
import { createShop } from '../invariants/shop.ts';
import { runServices } from '../define/run-services.ts';

test.for([
  ['GET /docs', ['only-pages']],
  ['GET /health', ['only-pages']],
  ['GET /reviews', []],
  ['POST /docs', []],
] as const)('a page and %s get the notes %j', async ([request, kinds]) => {
  const [method, path] = request.split(' ') as [string, string];
  const { notes } = await runServices({
    ...createShop(),
    clients: 1,
    async client({ http, wait }: ServiceClient) {
      await wait('100ms');
      await http.get('api', '/docs');
      await (method === 'GET' ? http.get('api', path) : http.post('api', path));
    },
  });
  expect(notes.map(({ kind }) => kind)).toEqual(kinds);
});
