import { describe, expect, test } from 'vitest';

import {
  guessValue,
  parseOpenApi,
  sampleJsonSchema,
} from '../../../../src/services/project/index.ts';
import { type RequestBody } from '../../../../src/services/project/inspect/api/operation.ts';
import { EPOCH_MS } from '../../../../src/sim/index.ts';
import { show } from './recordings/read.ts';

const TEXT = { type: 'string' };
const INTEGER = { type: 'integer' };
const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });
const object = (properties: object) => ({
  type: 'object',
  required: Object.keys(properties),
  properties,
});
const sample = (schema: object, name = 'value') => show(sampleJsonSchema(schema, name));

const SCHEMAS = {
  Cat: object({ kind: TEXT }),
  Pet: {
    ...object({ kind: TEXT }),
    discriminator: { propertyName: 'kind', mapping: { dog: 'Dog', gone: '#/x' } },
  },
  Dog: { allOf: [ref('Pet'), object({ barks: { type: 'boolean' } })] },
  Tree: object({
    parent: { oneOf: [ref('Tree'), { type: 'null' }] },
    children: { items: ref('Tree') },
  }),
};

function readBody(media: object, path = '/items'): RequestBody {
  const post = { requestBody: { content: { 'application/json': media } } };
  const document = {
    openapi: '3.1.0',
    paths: { [path]: { post } },
    components: { schemas: SCHEMAS },
  };
  return parseOpenApi(document, 'served').operations[0]!.body as RequestBody;
}

test.each<[string, object, unknown]>([
  [
    'the example of one part',
    {
      allOf: [{ properties: { city: TEXT }, example: { city: 'Rome' } }, object({ size: INTEGER })],
    },
    { city: 'Rome', size: 1 },
  ],
  ['keys beside $ref', { ...ref('Cat'), ...object({ size: INTEGER }) }, { kind: 'kind#', size: 1 }],
  [
    'a refined property',
    {
      allOf: [
        object({ size: { ...INTEGER, minimum: 10 } }),
        object({ size: { description: 'cm' } }),
      ],
    },
    { size: 10 },
  ],
  [
    'a mapped discriminator',
    {
      oneOf: [ref('Cat')],
      discriminator: { propertyName: 'kind', mapping: { cat: ref('Cat').$ref } },
    },
    { kind: 'cat' },
  ],
  [
    'an implicit discriminator',
    { oneOf: [ref('Cat')], discriminator: { propertyName: 'kind' } },
    { kind: 'Cat' },
  ],
  ['a base with subtypes', ref('Pet'), { kind: 'dog', barks: true }],
  ['a subtype', ref('Dog'), { kind: 'dog', barks: true }],
  ['required recursion', ref('Tree'), { parent: null, children: [] }],
  [
    'exclusive properties',
    {
      properties: { a: INTEGER, b: INTEGER },
      oneOf: [{ required: ['a'] }, { required: ['b'] }],
      example: { a: 5, b: 6 },
    },
    { a: 5 },
  ],
  [
    'the example of a later variant',
    { oneOf: [object({ a: INTEGER }), object({ b: INTEGER })], example: { b: 7 } },
    { b: 7 },
  ],
  [
    'a wrong example',
    {
      ...object({ a: INTEGER, b: { ...INTEGER, readOnly: true } }),
      example: { a: 'x', b: 1, c: 2 },
    },
    { a: 1, c: 2 },
  ],
  ['a reference to a file', { ...object({ a: { $ref: 'package.json#/name' } }) }, { a: 'a#' }],
])('a body satisfies %s', (_, schema, expected) => {
  expect(show(readBody({ schema }).value)).toEqual(expected);
});

test.each<[object, unknown]>([
  [{ pattern: '^\\d{5}$' }, '12345'],
  [{ pattern: '^[A-Z]{3}-\\d+$' }, 'ABC-#'],
  [{ pattern: '^[a-z0-9_]{3,16}$' }, 'value#'],
  [
    { pattern: '^(?=.*[A-Z])(?=.*\\d)(?=.*[@$!])[A-Za-z\\d@$!]{8,}$', format: 'password' },
    'Secret@Pass12',
  ],
  [{ pattern: '(?i)another dialect' }, 'value#'],
  [{ minLength: 10 }, 'valuexx#'],
  [{ maxLength: 6 }, 'va#'],
  [{ minLength: 6, maxLength: 6 }, 'valuex'],
  [{ enum: [null, 'a'], nullable: true }, 'a'],
  [{ enum: ['a', 'b'], default: 'c', example: 'd' }, 'a'],
  [{ format: 'uuid', example: 'string' }, '00000000-0000-4000-8000-000000000001'],
  [{ format: 'ObjectId' }, '000000000000000000000001'],
  [{ ...INTEGER, maximum: 0, exclusiveMaximum: true, default: 0 }, -1],
  [{ items: { enum: ['a', 'b'] }, minItems: 2, uniqueItems: true }, ['a', 'b']],
  [{ prefixItems: [INTEGER, { const: 'x' }], items: false }, [1, 'x']],
  [
    { additionalProperties: INTEGER, minProperties: 2 },
    { key1: 1, key2: 1 },
  ],
  [{ $ref: '#/$defs/a', $defs: { a: { const: 3 } } }, 3],
])('%j gives %j', (schema, expected) => {
  expect(sample(schema)).toEqual(expected);
});

test('dates are in the future and in order, and birth dates in the past', () => {
  const date = { format: 'date-time' };
  const old = { format: 'date', example: '2019-03-04' };
  for (const schema of [date, old]) {
    const value = sample(
      object({ birthDate: schema, startsAt: schema, valid_until: schema }),
    ) as object;
    const [birthMs, startMs, endMs] = Object.values(value).map(Date.parse) as [
      number,
      number,
      number,
    ];
    expect([birthMs < EPOCH_MS, EPOCH_MS < startMs, startMs < endMs]).toEqual([true, true, true]);
  }
});

test('examples of unique fields become unique, except in a login or a reference to an item', () => {
  const example = {
    email: 'ada@example.com',
    slug: 'abc',
    password: 'p',
    sku: 'A',
    lines: [{ name: 'x' }],
  };
  const media = { schema: { properties: { slug: { maxLength: 4 } } }, example };
  expect(show(readBody(media).value)).toEqual({ ...example, email: 'ada#@example.com' });
  expect(readBody(media, '/auth/login').value).toEqual(example);
  expect(sampleJsonSchema({ example }, 'body', '/sessions')).toEqual(example);
});

test('a request has only the required properties that are writable', () => {
  const schema = {
    properties: { id: { ...INTEGER, readOnly: true }, a: INTEGER, b: INTEGER },
    required: ['id', 'a'],
  };
  expect(sample(schema)).toEqual({ a: 1 });
});

describe('a strange schema gives a value', () => {
  const cyclic: Record<string, unknown> = { type: 'object' };
  cyclic['properties'] = { self: cyclic };
  const choices = Array.from({ length: 30 }, () => ({
    oneOf: [{ minimum: 2 }, { maximum: 0 }],
    not: {},
  }));
  test.each<[string, object]>([
    ['wrong types', { type: 7, properties: [], allOf: 'x', required: true, enum: 1 }],
    ['a reference to itself', { $ref: '#' }],
    ['a part that is itself', { allOf: [{ $ref: '#' }] }],
    ['a cyclic object', cyclic],
    ['huge sizes', { minItems: 1e9, items: { minLength: 1e9, pattern: '^((a{999}){999}){999}$' } }],
    ['a billion variants', { allOf: choices }],
    ['exponential backtracking', { pattern: '^([a-z]+)*$', minLength: 60 }],
  ])('%s', (_, schema) => {
    expect(JSON.stringify(sample(schema)).length).toBeLessThan(200_000);
  });
});

test('reading a description makes no sample', () => {
  let reads = 0;
  const properties = {
    get size() {
      reads += 1;
      return INTEGER;
    },
  };
  const body = readBody({ schema: { properties } });
  expect(reads).toBe(0);
  expect(body.value).toBe(body.value);
  expect(reads).toBeGreaterThan(0);
});

test.each<[string, unknown]>([
  ['tagList', ['tag#']],
  ['categories', ['category#']],
  ['user_ids', [1]],
  ['imageUrls', ['https://example.com/']],
  ['status', 'status#'],
  ['address', 'address#'],
  ['credits', 1],
  ['account', 'account#'],
  ['settings', {}],
  ['published', true],
  ['is_admin', true],
  ['isbn', 'isbn#'],
  ['rating', 4],
  ['phoneNumber', '+12025550123'],
  ['currency', 'USD'],
  ['country_code', 'US'],
  ['zipCode', '10001'],
  ['backgroundColor', '#336699'],
  ['latitude', 48],
  ['dateOfBirth', '1990-01-15'],
])('guesses a value for %s', (name, expected) => {
  expect(show(guessValue(name))).toEqual(expected);
});
