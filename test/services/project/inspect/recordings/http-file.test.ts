import { expect, test } from 'vitest';

import { read, show, summarize } from './read.ts';

const REST_CLIENT = `@host = http://localhost:3000
@base = {{host}}/api
@password = hunter

# @name login
POST {{base}}/login HTTP/1.1
Content-Type: application/x-www-form-urlencoded

user=ada
&phrase={{password}}

###
@token = {{login.response.body.$.token}}

### Create a note
// @name create
POST {{base}}/notes
Authorization: Bearer {{token}}
Content-Type: application/json

{
  "text": "Grüße {{$timestamp}}",
  "owner": {{login.response.body.user.id}}
}

# A comment before the separator
###
{{base}}/notes/{{create.response.body.$.notes[0].id}}
    ?page=2
    &size={{$randomInt 1 9}}
Authorization: Bearer {{token}}
`;

const EXPECTED = {
  'POST /api/login': { body: { user: 'ada', phrase: '<recorded>' } },
  'POST /api/notes': {
    body: { text: 'Grüße #', owner: '<recorded>' },
    isSecured: true,
  },
  'GET /api/notes/{id}': {
    'path id': '<POST /api/notes notes.0.id>',
    'query page': '2',
    'query size': '1',
    isSecured: true,
  },
};

test.each<[string, string | Uint8Array]>([
  ['UTF-8', REST_CLIENT],
  ['a BOM and CRLF', `\ufeff${REST_CLIENT.replaceAll('\n', '\r\n')}`],
  ['UTF-16', Buffer.from(`\ufeff${REST_CLIENT}`, 'utf16le')],
  ['trailing spaces', REST_CLIENT.replaceAll('\n', ' \t\n')],
])('reads the syntax of REST Client in %s', (_, text) => {
  const api = read({ 'api.rest': text });
  expect(summarize(api)).toEqual(EXPECTED);
  expect(show(api.authentication)).toEqual({
    kind: 'token',
    scheme: 'Bearer',
    source: '<POST /api/login token>',
  });
});

test('reads the handlers and environments of JetBrains', () => {
  const api = read({
    'api.http': `POST {{url}}/sessions

{ "phrase": "{{phrase}}" }

> {%
  // ### is not a separator here
  client.global.set("auth", "JWT " + response.body["access-token"]);
%}

###
< {% request.variables.set("kind", "photo") %}
PUT {{url}}/files
    /{{kind}}/17
Authorization: {{auth}}

< ./photo.png

>> saved.json

###
GRAPHQL {{url}}/graphql

query ($a: Int) { items(a: $a) }

{ "a": 1 }
`,
    'http-client.env.json': {
      production: { url: 'https://a.io/p' },
      dev: { url: 'http://localhost/v1' },
    },
    'http-client.private.env.json': { dev: { phrase: 'sesame' } },
  });
  expect(summarize(api)).toEqual({
    'POST /v1/sessions': { body: { phrase: '<recorded>' } },
    'PUT /v1/files/photo/{id}': { 'path id': '17', body: 'unknown', isSecured: true },
    'POST /v1/graphql': {
      body: { query: 'query ($a: Int) { items(a: $a) }', variables: { a: 1 } },
    },
  });
  expect(show(api.authentication)).toEqual({
    kind: 'token',
    scheme: 'JWT',
    source: '<POST /v1/sessions access-token>',
  });
});

test('a request line after an empty line starts a new request', () => {
  const text =
    'GET /items\n\n# @name new\nPOST /items\n\n{ "size": 1 }\n\nGET /items/{{new.response.body.id}}';
  expect(summarize(read({ 'a.http': text }))).toEqual({
    'GET /items': {},
    'POST /items': { body: { size: 1 } },
    'GET /items/{id}': { 'path id': '<POST /items id>' },
  });
});

test('hides the fields of a login in any language, and keeps ordinary values exactly', () => {
  const order = { coupon: 'SUMMER2026SALE', item: 'SKU-AB1234567', licensePlate: 'ABC1D23' };
  const api = read({
    'a.http': `# @name login
POST /entrar

{ "user": "ada", "senha": "one" }

###
POST /members
Authorization: Bearer {{login.response.body.$.chave}}

{ "psw": "two", "contrasena": "three" }

###
POST /orders

{ "order": ${JSON.stringify(order)}, "accountId": 1234567890123456789, "card": { "number": "4242424242424242" } }
`,
  });
  expect(summarize(api)['POST /orders']).toEqual({
    body: { order, accountId: '1234567890123456789n', card: { number: '<recorded>' } },
  });
  expect([...api.hidden.keys()]).toEqual([
    'POST /entrar senha',
    'POST /members psw',
    'POST /members contrasena',
    'POST /orders card.number',
  ]);
});
