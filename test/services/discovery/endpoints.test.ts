import { expect, it } from 'vitest';

import { listEndpoints } from '../../../src/services/discovery/endpoints.ts';
import { toHttp } from '../../../src/services/discovery/learn/template.ts';
import { read } from '../project/inspect/recordings/read.ts';

function list(requests: readonly (readonly [string, unknown?])[], routes = []) {
  const text = requests
    .map(
      ([line, body]) =>
        `${line.replace(' ', ' http://localhost')}\n\n${JSON.stringify(body) ?? ''}`,
    )
    .join('\n\n###\n');
  return listEndpoints(routes, [read({ 'requests.http': text })]);
}

it('tells recorded GraphQL operations apart, and sends them as they were recorded', () => {
  const query = 'query Notes($first: Int) { notes(first: $first) { id } }';
  const bodies = [
    { query, operationName: 'Notes', variables: { first: 2 } },
    { query: 'mutation { saved: addNote(text: "milk") { id } }' },
    [{ query: '{ tags }' }, { query: '{ folders }' }],
    [{ query: '{ tags }' }, { query: 'mutation { addTag }' }],
  ];
  const endpoints = list(bodies.map((body) => ['POST /graphql', body]));
  expect(endpoints.map(({ name, method }) => [name, method !== 'get'])).toEqual([
    ['POST /graphql notes', false],
    ['POST /graphql addNote', true],
    ['POST /graphql tags,folders', false],
    ['POST /graphql tags,addTag', true],
  ]);
  expect(endpoints.map(({ template }) => toHttp(template))).toMatchObject(
    bodies.map((body) => ({ method: 'post', route: '/graphql', body })),
  );
});

it('keeps tRPC procedures and batches apart, although one route serves them', () => {
  const paths = [
    'GET /trpc/note.list',
    'GET /trpc/note.listByAuthorV2,viewer.getCurrentUser',
    'POST /trpc/note.add',
    'POST /trpc/note.add,tag.add',
    'POST /trpc/s3.createUploadUrl',
  ];
  const routes = ['get', 'post'].map((method) => ({ method, path: '/trpc/{procedure}' }));
  const endpoints = list(
    paths.map((path) => [`${path}?batch=1`]),
    routes,
  );
  expect(endpoints.map(({ name }) => name)).toEqual(paths);
});
