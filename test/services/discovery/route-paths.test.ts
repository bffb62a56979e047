import { expect, it } from 'vitest';

import {
  findById,
  inlineReferences,
} from '../../../src/services/discovery/probe/inline-references.ts';
import { toRoutes } from '../../../src/services/discovery/probe/routes/route-paths.ts';

it.each([
  ['', ['/']],
  ['/users/:id', ['/users/{id}']],
  ['/users/:id/posts/:id', ['/users/{id}/posts/{id2}']],
  ['/:page?', ['/', '/{page}']],
  ['/report.:format?', ['/report', '/report.{format}']],
  ['/files{/:name{.:type}}', ['/files', '/files/{name}.{type}']],
  ['/flights/:from-:to', ['/flights/{from}-{to}']],
  ['/:"user-id"', ['/{user-id}']],
  ['/jobs/:id\\:cancel', ['/jobs/{id}:cancel']],
  ['/years/:year(\\d{2}(?:\\d{2})?)?', ['/years', '/years/{year}']],
  ['/files/*', []],
  ['/{*path}', []],
  ['/files/:path(.*)', []],
  ['/files/:path+', []],
  ['/ab?cd', []],
])('converts the path %j', (path, expected) => {
  expect(toRoutes(['GET'], path).map((route) => route.path)).toEqual(expected);
});

it('describes the pattern of a parameter as a schema', () => {
  expect(toRoutes(['get'], '/:order(asc|desc)')[0]!.schemas).toEqual({
    path: { type: 'object', properties: { order: { type: 'string', pattern: '^(?:asc|desc)$' } } },
  });
});

it('inlines references by id, pointer and anchor, and ends recursion', () => {
  const definitions = { zip: { $id: '#zip', type: 'integer' }, city: { type: 'string' } };
  const shared = [
    { $id: 'address', definitions },
    { $id: 'tree', items: { $ref: '#' } },
  ];
  const references = ['address#zip', 'address#/definitions/city', 'tree', 'missing#'];
  expect(
    inlineReferences({ anyOf: references.map(($ref) => ({ $ref })) }, (id) => findById(shared, id)),
  ).toEqual({
    anyOf: [{ type: 'integer' }, { type: 'string' }, { items: {} }, {}],
  });
});
