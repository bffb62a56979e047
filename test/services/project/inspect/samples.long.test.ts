// Ajv checks the samples of generated schemas. Each schema is built so that some value satisfies it.

import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

import { replaceUniqueText, sampleJsonSchema } from '../../../../src/services/project/index.ts';
import { skipUnless } from '../../../support/skip.ts';

const PACKAGES = new URL('../../../packages/', import.meta.url);
const IS_INSTALLED = existsSync(new URL('node_modules/ajv-formats', PACKAGES));

const NAMES = [
  'name',
  'email',
  'password',
  'tags',
  'ownerId',
  'endDate',
  'price',
  'slug',
  'kind',
  'zip',
];
const FORMATS = [
  'email',
  'uuid',
  'date',
  'date-time',
  'time',
  'duration',
  'uri',
  'hostname',
  'ipv4',
  'ipv6',
];
/** Each pattern, with the length of a text that matches it. */
const PATTERNS: [string, number][] = [
  ['^\\d{5}(-\\d{4})?$', 10],
  ['^[a-z]+$', 7],
  ['^[a-z0-9]+(?:-[a-z0-9]+)*$', 12],
  ['^[A-Z]{2,3}-\\d{4}$', 8],
  ['^#[0-9a-fA-F]{6}$', 7],
  ['^\\+[1-9]\\d{1,14}$', 11],
  ['^(red|green|yellow)$', 6],
  ['^\\p{Lu}\\p{Ll}+$', 4],
  ['^[^@\\s]+@[^@\\s]+\\.[a-z]{2,}$', 15],
  ['^(?=.*[a-z])(?=.*[A-Z])(?=.*\\d)(?=.*[@$!%*?&])[A-Za-z\\d@$!%*?&]{8,}$', 20],
  ['^(?!admin)(\\w)\\w*\\1$', 5],
  ['\\.png$', 9],
];

const wrongValue = fc.constantFrom<unknown>(
  'string',
  '',
  0,
  -2.5,
  true,
  null,
  [],
  ['a'],
  {},
  { kind: 1 },
  '2020-01-01',
);
const slack = fc.nat(3);
const some = (keywords: Record<string, fc.Arbitrary<unknown>>) =>
  fc.record(keywords, { requiredKeys: [] });
const listLengths = (length: number) =>
  some({
    minLength: slack.map((less) => Math.max(length - less, 0)),
    maxLength: slack.map((more) => length + more),
  });
const merge = (...parts: (object | fc.Arbitrary<object>)[]): fc.Arbitrary<object> =>
  fc
    .tuple(...parts.map((part) => (part instanceof fc.Arbitrary ? part : fc.constant(part))))
    .map((values) => Object.assign({}, ...values));

const numbers = fc
  .tuple(fc.constantFrom(1, 3, 10, 0.25), fc.integer({ min: -50, max: 50 }))
  .chain(([step, count]) => {
    const value = step * count;
    return merge(
      { type: step < 1 ? 'number' : 'integer' },
      some({
        minimum: slack.map((less) => value - less),
        maximum: slack.map((more) => value + more),
        exclusiveMinimum: slack.map((less) => value - less - 0.125),
        exclusiveMaximum: slack.map((more) => value + more + 0.125),
        multipleOf: fc.constant(step),
      }),
    );
  });
const texts = fc.oneof(
  fc.nat(40).chain((length) => merge({ type: 'string' }, listLengths(length))),
  fc.constantFrom(...FORMATS).map((format) => ({ type: 'string', format })),
  fc
    .constantFrom(...PATTERNS)
    .chain(([pattern, length]) => merge({ type: 'string', pattern }, listLengths(length))),
);
const others = fc.constantFrom<object>(
  { type: 'boolean' },
  { type: ['null', 'string'] },
  { const: 'fixed' },
  { const: { a: 1 } },
  { enum: [null, 2, 'b'], type: 'string' },
  { type: 'string', not: { enum: ['1', 'USD'] } },
  { $ref: '#/$defs/size', maximum: 7 },
  { $ref: '#/$defs/list' },
);
const setItems = fc.constantFrom<object>(
  { type: 'string' },
  { type: 'integer', minimum: 5 },
  { enum: ['a', 'b', 'c'] },
  { type: 'string', format: 'uuid' },
  { type: 'string', pattern: '^[A-Z]{2}$' },
  { type: 'object', properties: { size: { type: 'integer' } } },
);
const $defs = {
  size: { type: 'integer', minimum: 7 },
  list: {
    type: 'object',
    required: ['next'],
    properties: { next: { anyOf: [{ $ref: '#/$defs/list' }, { type: 'null' }] } },
  },
};

/** Spreads the keywords of a schema over two parts. */
function split(schema: object): object {
  const entries = Object.entries(schema);
  return {
    allOf: [0, 1].map((half) => Object.fromEntries(entries.filter((_, at) => at % 2 === half))),
  };
}

function listSchemas(depth: number): fc.Arbitrary<object> {
  const scalars = fc.oneof(numbers, texts, others, fc.oneof(numbers, texts).map(split));
  const hints = some({ examples: wrongValue.map((value) => [value]), default: wrongValue });
  if (depth === 0) return merge(scalars, hints);
  const child = listSchemas(depth - 1);
  const objects = fc
    .dictionary(fc.constantFrom(...NAMES), child, { maxKeys: 4 })
    .chain((properties) =>
      merge(
        { type: 'object', properties },
        some({
          required: fc.subarray(Object.keys(properties)),
          minProperties: fc.nat(Object.keys(properties).length),
          additionalProperties: fc.constant(false),
        }),
      ),
    );
  const tag = (name: string) => (value: object) => ({
    type: 'object',
    required: ['type', 'value'],
    properties: { type: { const: name }, value },
  });
  const composed = fc.oneof(
    objects,
    objects,
    fc.record({ type: fc.constant('object'), additionalProperties: child, minProperties: slack }),
    fc.record({
      type: fc.constant('array'),
      items: child,
      minItems: slack,
      maxItems: fc.constant(3),
    }),
    fc.record({
      type: fc.constant('array'),
      items: setItems,
      minItems: slack,
      uniqueItems: fc.constant(true),
    }),
    fc
      .tuple(child, child)
      .map((prefixItems) => ({ type: 'array', prefixItems, items: false, minItems: 2 })),
    fc.tuple(child, child).map((anyOf) => ({ anyOf })),
    fc.tuple(child.map(tag('a')), child.map(tag('b'))).map((oneOf) => ({ oneOf })),
    fc.tuple(child, child).map(([a, b]) => ({
      type: 'object',
      properties: { a, b },
      oneOf: [{ required: ['a'] }, { required: ['b'] }],
    })),
    fc.tuple(child, child).map(([a, b]) => ({
      allOf: [
        { type: 'object', properties: { a }, required: ['b'] },
        { properties: { a: { description: 'refined' }, b }, required: ['a'] },
      ],
    })),
  );
  return merge(fc.oneof(scalars, composed, composed), hints);
}

test(
  'samples satisfy their schemas',
  skipUnless(IS_INSTALLED, 'Ajv is not installed: run `npm run setup`'),
  async () => {
    const require = createRequire(PACKAGES);
    const ajv = new (require('ajv/dist/2020'))({ strict: false, code: { optimize: false } });
    require('ajv-formats')(ajv);
    const property = fc.property(listSchemas(3), fc.constantFrom(...NAMES), (generated, name) => {
      const schema = { ...generated, $defs };
      const validate = ajv.compile(schema);

      const sample = sampleJsonSchema(schema, name);
      for (const number of [101, 4_207]) {
        const value = replaceUniqueText(sample, ({ prefix, suffix }) => prefix + number + suffix);
        validate(value);
        expect(validate.errors, JSON.stringify({ generated, name, value })).toBeNull();
      }
    });
    await fc.assert(property, { numRuns: 200 });
  },
);
