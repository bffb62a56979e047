import { expect, it } from 'vitest';

import { combineParts, nameClients } from '../../../src/services/define/learned-parts.ts';

it('gives each client function its own clients, starting with that of the user', () => {
  const { client, clients } = combineParts({
    clients: 2,
    client: () => 'own',
    learned: [{ client: () => 'first' }, {}, { client: () => 'second' }],
  });
  expect(Array.from({ length: clients }, (_, id) => client({ id })).join()).toBe(
    'own,own,first,first,second,second',
  );
});

it.each([1, 2, 3])('runs each client function %i times for --set clients', (count) => {
  const options = { clients: 2, client: () => 'a', learned: [{}, { client: () => 'b' }] };
  const { client } = combineParts(options);
  const bodies = nameClients(options, count).map((name) => client({ id: name.slice(6) - 1 }));
  expect(bodies.sort().join('')).toBe('a'.repeat(count) + 'b'.repeat(count));
});

it('passes the result of each setup to the next', async () => {
  const { setup } = combineParts({
    setup: () => ({ token: 'a' }),
    learned: [{ setup() {} }, { setup: ({ data }) => ({ item: `${data.token}1` }) }],
  });
  expect(await setup({})).toEqual({ token: 'a', item: 'a1' });
  const withText = combineParts({ setup: () => 'a', learned: [{ setup() {} }] });
  await expect(withText.setup({})).rejects.toThrow('return an object');
});

it("prefers the user's invariants and checks, and keeps on a check that suits one part", () => {
  expect(
    combineParts({
      invariants: { a: 'own' },
      checks: { x: false },
      skippedRoutes: ['GET /a'],
      learned: [
        { invariants: { a: 'first', b: 'first' }, checks: { x: true, y: true } },
        { invariants: { b: 'second' }, checks: { y: false }, skippedRoutes: ['GET /b'] },
      ],
    }),
  ).toEqual({
    invariants: { a: 'own', b: 'first' },
    checks: { x: false, y: true },
    skippedRoutes: ['GET /a', 'GET /b'],
  });
});

it.each([
  [{ learned: {} }, 'expected a list'],
  [{ learned: [{ faults: 'auto' }] }, 'faults'],
  [{ learned: [{ client() {} }], clients: { entry: 'a.js' } }, 'must be a number'],
])('rejects %j', (options, message) => {
  expect(() => combineParts(options)).toThrow(message);
});
