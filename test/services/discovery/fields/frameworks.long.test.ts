import { expect, it } from 'vitest';

import { createExpressService, observeRequests } from './observe-requests.ts';

const EXPRESS = `app.post('/items/:id', (req, res) =>
  res.json([req.params.id, req.body.name, req.query.page, req.get('X-Tenant')]));`;

const SERVICES = {
  'Express 4': createExpressService(EXPRESS, 'express4'),
  'Express 5': createExpressService(EXPRESS),
  Fastify: {
    'server.mjs': `import Fastify from 'fastify';
      Fastify()
        .post('/items/:id', async (req) =>
          [req.params.id, req.body.name, req.query.page, req.headers['x-tenant']])
        .listen({ port: 3000, host: '0.0.0.0' });`,
  },
  Hono: {
    'server.mjs': `import { Hono } from 'hono';
      import { serve } from '@hono/node-server';
      const app = new Hono().post('/items/:id', async (c) => c.json([
        c.req.param('id'), (await c.req.json()).name, c.req.query('page'),
        c.req.raw.headers.get('X-Tenant'),
      ]));
      serve({ fetch: app.fetch, port: 3000 });`,
  },
  Koa: {
    'server.mjs': `import Koa from 'koa';
      import { json } from 'node:stream/consumers';
      new Koa().use(async (ctx) => {
        ctx.request.body = await json(ctx.req);
        ctx.body = ['7', ctx.request.body.name, ctx.query.page, ctx.get('X-Tenant') || null];
      }).listen(3000);`,
  },
};

it.each(Object.entries(SERVICES))('records the reads of a %s handler', async (_name, service) => {
  const [empty, full] = await observeRequests(service, [
    ['/items/7'],
    ['/items/7?page=2', { name: 'pen' }, { 'x-tenant': 'a' }],
  ]);
  expect(empty.reads).toEqual(['body.name', 'query.page', 'header.x-tenant']);
  expect(empty.body).toEqual(['7', null, null, null]);
  expect(full.body).toEqual(['7', 'pen', '2', 'a']);
});

it('records the fields of a form, and of a body that middleware has replaced', async () => {
  const service = createExpressService(`
    app.post('/form', (req, res) => res.json([req.body.user.name, req.body.user.age]));
    app.post('/clean', (req, res) => {
      req.body = JSON.parse(JSON.stringify(req.body).replaceAll('<', ''));
      res.json([req.body.text]);
    });`);
  const [form, clean] = await observeRequests(service, [
    ['/form', 'user[name]=ann', { 'content-type': 'application/x-www-form-urlencoded' }],
    ['/clean'],
  ]);
  expect(form.reads).toEqual(['body.user', 'body.user.name', 'body.user.age']);
  expect(clean.reads).toEqual(['body', 'body.text']);
});
