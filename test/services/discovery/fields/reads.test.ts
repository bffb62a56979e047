import { IncomingMessage } from 'node:http';
import v8 from 'node:v8';

import { expect, it } from 'vitest';

import { observeRequests } from './observe-requests.ts';

const listHostValues = () => [
  ...[JSON.parse, structuredClone, URLSearchParams.prototype.get, v8.serialize],
  Object.getOwnPropertyNames(IncomingMessage.prototype),
];
const HOST_VALUES = listHostValues();

/** A service without a framework. It responds with the result of `handler`. */
const createService = (handler: string) => ({
  'server.cjs': `const state = [];
    const handle = ${handler};
    require('node:http').createServer(async (req, res) => {
      let text = '';
      for await (const chunk of req) text += chunk;
      const result = await handle(JSON.parse(text), req);
      res.setHeader('content-type', 'application/json').end(JSON.stringify(result ?? null));
    }).listen(3000);`,
});

it('records present and missing fields, including those of array items', async () => {
  const service = createService(`async (body) => {
    const { title, author, items = [] } = await body;
    return [title, author?.name, items.map((item) => item.sku), 'draft' in body, body.length];
  }`);
  const [empty, full] = await observeRequests(service, [
    ['/'],
    ['/', { author: {}, items: [{}], length: 2 }],
  ]);
  expect(empty.reads).toEqual(['body.title', 'body.author', 'body.items', 'body.draft']);
  expect(full.reads).toEqual([
    ...['body.title', 'body.author', 'body.items', 'body.author.name', 'body.items.0'],
    ...['body.items.0.sku', 'body.draft', 'body.length'],
  ]);
});

it('records the query and application headers, but no standard header', async () => {
  const service = createService(`(body, { url, headers }) => [
    new URL(url, 'http://api').searchParams.get('page'),
    new URLSearchParams('own=1').get('own'),
    headers.authorization, headers['x-api-key'], headers['user-agent'], headers.origin,
  ]`);
  const [{ reads }] = await observeRequests(service, [['/?sort=name']]);
  expect(reads).toEqual(['query.page', 'header.authorization', 'header.x-api-key']);
});

it('reports an enumeration as a read of the object', async () => {
  const service = createService('(body) => ({ ...body.user })');
  const [{ reads }] = await observeRequests(service, [['/', { user: {} }]]);
  expect(reads).toEqual(['body.user']);
  const [whole] = await observeRequests(createService('(body) => Object.keys(body)'), [['/']]);
  expect(whole.reads).toEqual(['body']);
});

it("omits the service's own data, and the bodies of earlier requests", async () => {
  const service = createService(`(body) => {
    body.owner = { id: 1 };
    state.push(body);
    return [body.name, body.owner.id, JSON.parse('{}').setting, state.length > 1 && state[0].stored];
  }`);
  const results = await observeRequests(service, [['/'], ['/']]);
  expect(results.map(({ reads }) => reads)).toEqual([['body.name'], ['body.name']]);
});

it('leaves a body that can be cloned, frozen, compared and changed', async () => {
  const service = createService(`(body) => {
    const v8 = require('node:v8');
    const { port1, port2 } = new MessageChannel();
    port1.postMessage({ body });
    const sent = require('node:worker_threads').receiveMessageOnPort(port2).message.body;
    port1.close();
    const copies = [structuredClone({ body }).body, v8.deserialize(v8.serialize(body)), sent];
    const isSame = copies.map((copy) => require('node:util').isDeepStrictEqual(copy, body));
    const first = body.list[0];
    body.list.reverse().push(3);
    Object.freeze(body);
    return [isSame, body.list.indexOf(first), Array.isArray(body.list), body];
  }`);
  const [{ body }] = await observeRequests(service, [['/', { list: [{ a: 1 }, 2] }]]);
  expect(body).toEqual([[true, true, true], 1, true, { list: [2, { a: 1 }, 3] }]);
});

it("leaves the host's globals and built-in modules unchanged", async () => {
  await observeRequests(createService('(body) => body'), [['/']]);
  expect(listHostValues()).toEqual(HOST_VALUES);
});
