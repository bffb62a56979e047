import { join } from 'node:path';
import { parse, type Node } from 'acorn';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';

import { readOpenApi } from '../../../../src/services/project/inspect/api/openapi.ts';
import { createProject, generateDescribed, MINIMAL, type Files } from './project-folder.ts';
import type { Operation } from '../../../../src/services/project/inspect/api/operation.ts';

const json = (schema: object, rest: object = {}) => ({
  content: { 'application/json': { schema, ...rest } },
});
const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });
const object = (properties: object) => ({
  type: 'object',
  required: Object.keys(properties),
  properties,
});
const TEXT = { type: 'string' };
const OK = { responses: { 200: {} } };
const withApi = (api: object, files: Files = {}) =>
  generateDescribed({
    ...MINIMAL,
    'openapi.yaml': stringify({ openapi: '3.1.0', ...api }),
    ...files,
  });

const NOTES = {
  openapi: '3.0.3',
  servers: [
    { url: 'https://example.com/gateway/v1' },
    {
      url: 'http://localhost:{port}/{version}/',
      variables: { port: { default: 1 }, version: { default: 'v1' } },
    },
  ],
  security: [{ bearer: [] }],
  paths: {
    '/health': { get: OK },
    '/auth/register': {
      post: {
        security: [],
        requestBody: json(object({ name: TEXT, email: TEXT, password: TEXT })),
        ...OK,
      },
    },
    '/auth/login': {
      post: {
        security: [],
        requestBody: json(object({ email: TEXT, password: TEXT })),
        responses: {
          200: json(object({ data: object({ refreshToken: TEXT, accessToken: TEXT }) })),
        },
      },
    },
    '/notes/{slug}': { delete: { responses: { 204: {} } }, get: OK },
    '/notes': {
      post: {
        requestBody: json(ref('Note')),
        responses: { 201: json(object({ note: object({ slug: TEXT }) })), 503: {} },
      },
      get: OK,
    },
    '/tags/{id}': { parameters: [{ name: 'id', in: 'path', example: 'a/b' }], delete: OK, get: OK },
    '/files': { post: { requestBody: { content: { 'multipart/form-data': {} } }, ...OK } },
  },
  components: {
    securitySchemes: { bearer: { type: 'http', scheme: 'bearer' } },
    schemas: {
      Base: object({ id: { type: 'integer', readOnly: true }, title: TEXT }),
      Note: {
        allOf: [
          ref('Base'),
          object({ parent: ref('Note'), rank: { type: 'integer', minimum: 5 } }),
        ],
      },
    },
  },
};

test('writes a client that registers, logs in, and follows the items that it creates', async () => {
  expect((await withApi(NOTES)).text).toMatchSnapshot();
});

test.each<[string, string, string | Uint8Array]>([
  ['JSON with tabs', 'docs/api-spec.json', JSON.stringify(NOTES, null, '\t')],
  ['minified JSON', 'swagger.json', JSON.stringify(NOTES)],
  ['a BOM and CRLF', 'api/OpenAPI.yml', `\ufeff${stringify(NOTES).replaceAll('\n', '\r\n')}`],
  ['UTF-16', 'api.yaml', Buffer.from(`\ufeff${stringify(NOTES)}`, 'utf16le')],
])('reads %s', async (_, name, content) => {
  expect((await generateDescribed({ ...MINIMAL, [name]: content })).text).toBe(
    (await withApi(NOTES)).text,
  );
});

test('reads Swagger 2, with a reference to another file', async () => {
  const form = ['username', 'password'].map((name) => ({
    name,
    in: 'formData',
    'x-example': 'ada',
  }));
  const { code } = await generateDescribed({
    ...MINIMAL,
    'docs/models.yaml':
      "Pet: { properties: { kind: { $ref: '#/Kind' } } }\nKind: { enum: [cat, dog] }",
    'docs/swagger.json': {
      swagger: '2.0',
      basePath: '/api',
      securityDefinitions: { key: { type: 'apiKey', in: 'header', name: 'X-Session' } },
      paths: {
        '/login': {
          post: { parameters: form, responses: { 200: { schema: object({ token: TEXT }) } } },
        },
        '/pets': {
          post: {
            security: [{ key: [] }],
            parameters: [{ name: 'pet', in: 'body', schema: { $ref: 'models.yaml#/Pet' } }],
            ...OK,
          },
          get: {
            parameters: [
              { name: 'limit', in: 'query', required: true, type: 'integer', default: 20 },
            ],
            ...OK,
          },
        },
      },
    },
  });
  expect(code).toContain(
    "{ username: 'ada', password: 'ada' }, { headers: { 'content-type': 'application/x-www-form",
  );
  expect(code).toContain("{ 'x-session': login.token }");
  expect(code).toContain("post('api', '/api/pets', { kind: 'cat' })");
  expect(code).toContain("'/api/pets?limit=20'");
});

test('reads an API key from .env when the simulation runs, and does not copy it', async () => {
  const components = {
    securitySchemes: { key: { type: 'apiKey', in: 'header', name: 'x-api-key' } },
  };
  const api = { components, security: [{ key: [] }], paths: { '/items': { get: OK } } };
  const { code } = await withApi(api, { '.env': 'API_KEY=top-secret' });
  expect(code).toContain("{ 'x-api-key': env.API_KEY }");
  expect(code).not.toContain('top-secret');
});

test.each<[object, string]>([
  [{ type: 'string', format: 'uuid' }, "'00000000-0000-4000-8000-000000000001'"],
  [{ type: ['null', 'boolean'] }, 'true'],
  [{ type: 'string', minLength: 8 }, '`value${++n}`'],
  [{ type: 'string', maxLength: 2 }, "'va'"],
  [{ type: 'integer', exclusiveMinimum: 10, multipleOf: 5 }, '15'],
  [{ type: 'number', exclusiveMinimum: 0, exclusiveMaximum: 1 }, '0.5'],
  [{ type: 'array', minItems: 2, items: { const: 0 } }, '[0, 0]'],
  [{ oneOf: [{ type: 'null' }, { type: 'integer', maximum: -1 }] }, '-1'],
  [{ type: 'string', examples: ['given'] }, "'given'"],
])('makes a value for %j', async (value, expected) => {
  const paths = { '/items': { post: { requestBody: json(object({ value })), ...OK } } };
  expect((await withApi({ paths })).code).toContain(`{ value: ${expected} }`);
});

test('text from the project never becomes code', async () => {
  const text = "'`\\${injected}*/\n injected()\u2028injected()//";
  const example = { [text]: text, ['__proto__']: 1 };
  const { text: generated } = await withApi(
    {
      paths: {
        [`/a${text.replace(/[{}]/g, '')}`]: {
          post: {
            requestBody: json({}, { example }),
            responses: { 201: json({}, { example: { [text]: { id: 1 } } }) },
          },
        },
        [`/a${text.replace(/[{}]/g, '')}/{id}`]: { get: OK },
        [`/b${text}`]: { put: { requestBody: { content: { 'image/png': {} } }, ...OK } },
      },
    },
    { 'package.json': { name: text, scripts: { start: 'node server.js' } } },
  );
  const values = new Set<unknown>();
  JSON.stringify(
    parse(generated, { ecmaVersion: 'latest', sourceType: 'module' }),
    (_, node: Node | null) => {
      if (node?.type === 'Identifier') values.add(Reflect.get(node, 'name'));
      if (node?.type === 'Literal') values.add(Reflect.get(node, 'value'));
      return node;
    },
  );
  expect([values.has(text), values.has('injected')]).toEqual([true, false]);
  expect(generated).toContain("['__proto__']: 1");
});

describe('an invalid description is reported with its line', () => {
  const operation = 'openapi: 3.0.0\npaths:\n  /a:\n    post:\n';
  test.each([
    ['', 1],
    ['title: x\nopenapi: 4.0.0', 2],
    ['openapi: 3.0.0\npaths: [a]', 2],
    ['openapi: 3.0.0\npaths:\n  a: {}', 3],
    [`${operation}      responses: { 200: a`, 5],
    [`${operation}      responses: { ok: {} }`, 5],
    [`${operation}      parameters: [{ name: a }]`, 5],
    [`${operation}      requestBody:\n        $ref: '#/components/missing'`, 6],
    [`${operation}      requestBody:\n        $ref: 'missing.yaml'`, 6],
    [`${operation}      requestBody:\n        $ref: '#/paths/~1a/post/requestBody'`, 5],
  ])('%j', (text, line) => {
    const file = join(createProject({ 'api.yaml': text }), 'api.yaml');
    expect(() => readOpenApi(file)).toThrow(new RegExp(`api\\.yaml:${line}:.*\\n +fix: `));
  });
});

describe('a large description', () => {
  const read = (text: string) =>
    readOpenApi(join(createProject({ 'openapi.yaml': text }), 'openapi.yaml'));

  test('gives small samples of schemas that all refer to each other', () => {
    const names = Array.from({ length: 15 }, (_, at) => `M${at}`);
    const model = object({ id: TEXT, ...Object.fromEntries(names.map((one) => [one, ref(one)])) });
    const post = { requestBody: json(ref('M0')), responses: { 201: json(ref('M0')) } };
    const components = { schemas: Object.fromEntries(names.map((one) => [one, model])) };
    const api = { openapi: '3.1.0', paths: { '/items': { post } }, components };
    const [{ body, response }] = read(JSON.stringify(api)).operations as [Operation];
    expect(response).toMatchObject({ id: '1', M1: { id: '1' } });
    expect(JSON.stringify([body, response]).length).toBeLessThan(20_000);
  });

  test('may use an anchor any number of times', () => {
    const paths = Array.from({ length: 300 }, (_, at) => `  /p${at}: *item\n`).join('');
    const text = `openapi: 3.1.0\nx-item: &item { get: { responses: { 200: {} } } }\npaths:\n${paths}`;
    expect(read(text).operations).toHaveLength(300);
  });

  test('may not expand without bound', () => {
    const levels = Array.from(
      { length: 9 },
      (_, at) => `x-${at}: &a${at + 1} [${`*a${at},`.repeat(10)}]`,
    );
    expect(() => read(['x: &a0 a', ...levels].join('\n'))).toThrow(/:7:\d+: .*1000000 values/);
  });
});
