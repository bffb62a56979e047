import { expect, test } from 'vitest';

import {
  listFailingRoutes,
  listUncalledRoutes,
  mergeRoutes,
  type RouteCount,
} from '../../../src/scenario/run/route-counts.ts';

function fail(route: string, statuses: RouteCount['statuses'], seed = '1'): RouteCount {
  const example = { seed, advice: route };
  return { service: 'api', route, succeeded: 0, statuses, failedRuns: 1, example };
}

test('merges many names into one route, however the runs are grouped', () => {
  const names = Array.from({ length: 40 }, (_, index) => 'x'.repeat(index + 1));
  const counts = [
    ...names.map((name, index) => fail(`GET /links/${name}/stats`, { 404: 1 }, String(index + 1))),
    fail('POST /links', { 422: 1 }),
  ];
  const whole = mergeRoutes(counts);
  expect(whole).toMatchObject([
    { route: 'GET /links/:name/stats', statuses: { 404: 40 }, example: { seed: '1' } },
    { route: 'POST /links' },
  ]);
  for (const cut of [1, 20, 35]) {
    const parts = [counts.slice(cut), counts.slice(0, cut)].flatMap(mergeRoutes);
    expect(JSON.stringify(mergeRoutes(parts))).toBe(JSON.stringify(whole));
  }
});

test.for<[string, RouteCount[], boolean]>([
  ['one rejection', [fail('GET /', { 404: 1 })], true],
  ['a server error in one run', [fail('GET /', { 503: 1 })], false],
  ['a server error in two runs', [fail('GET /', { 503: 1 }), fail('GET /', { 500: 1 })], true],
  ['a long poll', [fail('GET /', { 'no response': 1 }), fail('GET /', { pending: 1 })], false],
  ['one success', [fail('GET /', { 404: 9 }), { ...fail('GET /', {}), succeeded: 1 }], false],
  [
    'GraphQL requests that were not sent',
    [
      { ...fail('POST /graphql', { 'no response': 2 }), failedRuns: 2 },
      { ...fail('POST /graphql items', { 200: 1 }), succeeded: 1 },
    ],
    false,
  ],
])('decides whether a route is failing: %s', ([, counts, isFailing]) => {
  expect(listFailingRoutes(mergeRoutes(counts), 2).length > 0).toBe(isFailing);
});

test('an entry of skippedRoutes may name one GraphQL field', () => {
  const skipped = ['POST /graphql', 'POST /graphql notes', 'POST /graphql addNote'];
  const counts = [fail('POST /graphql notes', { '200': 1 })];
  expect(listUncalledRoutes(skipped, counts)).toEqual(['POST /graphql addNote']);
});
