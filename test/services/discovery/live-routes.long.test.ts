import { describe, expect, it } from 'vitest';

import { runWithProbe, writeService } from './run-with-probe.ts';

/** Runs a service on port 3000, lists its routes, and then requests each of `paths`. */
function probeService(files: Record<string, string>, paths: readonly string[] = []) {
  return runWithProbe(writeService(files), async ({ http, probe }) => {
    const live = probe.listRoutes('api');
    const ports = probe.listPorts('api');
    const responses = [];
    for (const path of paths) {
      const { status } = await http.get('api:3000', path);
      responses.push([status, ...probe.takeObservations().errors]);
    }
    return { live, routes: live.map(({ method, path }) => `${method} ${path}`), ports, responses };
  });
}

describe.each([['express', '/pages{/:page}', '/{*path}']])('%s', (name, optional, wildcard) => {
  const header = `const express = require('${name}');
    const http = require('node:http');
    const ok = (request, response) => response.json({});
    const pass = (request, response, next) => next();
    const app = express();`;

  it('lists the routes that are reachable from the application', async () => {
    const server = `${header}
      const comments = express.Router();
      const posts = express.Router().get('/', ok).use('/:post/comments', pass, [comments]);
      const admin = express();
      app.all('/v1/posts', pass);
      app.use(['/v1/posts', '/v2/posts/'], posts);
      app.use('/admin', admin);
      app.get(['/health', '/ready/'], ok).get('/health', ok).get('${optional}', ok);
      app.get(/^\\/old$/, ok).get('${wildcard}', ok);
      comments.route('/:id').all(pass).put(ok).delete(ok);
      admin.use(express.Router({ strict: true }).post('/users/', ok));
      express.Router().get('/unused', ok);
      express().get('/unserved', ok);
      app.listen(3000);`;
    const { routes, responses } = await probeService({ 'server.cjs': server }, ['/v2/posts']);
    expect(routes).toEqual([
      'get /v1/posts',
      'put /v1/posts/{post}/comments/{id}',
      'delete /v1/posts/{post}/comments/{id}',
      'get /v2/posts',
      'put /v2/posts/{post}/comments/{id}',
      'delete /v2/posts/{post}/comments/{id}',
      'post /admin/users/',
      'get /health',
      'get /ready',
      'get /pages',
      'get /pages/{page}',
    ]);
    expect(responses).toEqual([[200]]);
  });

  it('finds an application behind a function, and lists its port first', async () => {
    const server = `${header}
      express().get('/metrics', ok).listen(9000);
      const closed = express().get('/closed', ok).listen(9001, () => closed.close());
      app.get('/a', ok).get('/b', ok);
      http.createServer((request, response) => app(request, response)).listen(3000);`;
    expect(await probeService({ 'server.cjs': server })).toMatchObject({
      routes: ['get /a', 'get /b', 'get /metrics'],
      ports: [3000, 9000],
    });
  });

  it.each([
    ['with', 'app.use((error, request, response, next) => response.sendStatus(500));'],
    ['without', ''],
  ])('reports errors %s an error handler', async (_, handler) => {
    const server = `${header}
      app.get('/skip', (request, response, next) => next('route')).get('/skip', ok);
      app.get('/throw', () => { throw new Error('no such table'); });
      app.get('/next', (request, response, next) => next({ message: 'name is required' }));
      ${handler}
      app.listen(3000);`;
    const paths = ['/throw', '/next', '/skip'];
    const { responses } = await probeService({ 'server.cjs': server }, paths);
    expect(responses).toEqual([[500, 'no such table'], [500, 'name is required'], [200]]);
  });
});

it.each(['fastify4', 'fastify'])('reads the routes, schemas and errors of %s', async (name) => {
  const server = `const app = require('${name}')();
    const { Type } = require('@sinclair/typebox');
    const ok = async () => ({});
    app.setErrorHandler((error, request, reply) => reply.code(500).send('Internal error'));
    app.register(async (users) => {
      users.addSchema({ $id: 'name', type: 'string', minLength: 2 });
      const body = { type: 'object', properties: { name: { $ref: 'name#' } } };
      users.post('/', { schema: { body } }, ok);
      const schema = {
        params: Type.Object({ id: Type.Integer() }),
        query: { type: 'object' },
        headers: { type: 'object', required: ['x-tenant'] },
      };
      users.get('/:id', { schema }, ok);
      const content = { 'application/json': { schema: { type: 'array' } } };
      users.route({ method: ['PUT', 'PATCH'], url: '/all::import', schema: { body: { content } }, handler: ok });
    }, { prefix: '/users' });
    app.get('/fail', async () => { throw new Error('no such table'); });
    app.all('/proxy', ok).get('/files/*', ok);
    app.listen({ port: 3000, host: '0.0.0.0' });`;
  const { live, responses } = await probeService({ 'server.cjs': server }, ['/fail', '/proxy']);
  const body = { type: 'object', properties: { name: { type: 'string', minLength: 2 } } };
  expect(live).toEqual([
    { method: 'get', path: '/fail' },
    { method: 'post', path: '/users', schemas: { body } },
    {
      method: 'get',
      path: '/users/{id}',
      schemas: {
        path: { type: 'object', properties: { id: { type: 'integer' } }, required: ['id'] },
        query: { type: 'object' },
        header: { type: 'object', required: ['x-tenant'] },
      },
    },
    { method: 'put', path: '/users/all:import', schemas: { body: { type: 'array' } } },
    { method: 'patch', path: '/users/all:import', schemas: { body: { type: 'array' } } },
  ]);
  expect(responses).toEqual([[500, 'no such table'], [200]]);
});

it.each([['@nestjs/platform-fastify', 'FastifyAdapter']])(
  'reads the routes and exceptions of NestJS with %s',
  async (name, adapter) => {
    const server = `require('reflect-metadata');
    const { BadRequestException, Controller, Get, Module, Post, VersioningType } = require('@nestjs/common');
    const { NestFactory } = require('@nestjs/core');
    class Users {
      find() { throw new Error('no such table'); }
      list() { throw new BadRequestException(['unknown colour', 'size is too large']); }
      create() {}
    }
    const { prototype } = Users;
    for (const [key, decorate] of Object.entries({ find: Get(':id'), list: Get(), create: Post() }))
      decorate(prototype, key, Object.getOwnPropertyDescriptor(prototype, key));
    Controller({ path: 'users', version: '2' })(Users);
    class App {
      configure(consumer) { consumer.apply((request, response, next) => next()).forRoutes('users'); }
    }
    Module({ controllers: [Users] })(App);
    NestFactory.create(App, new (require('${name}').${adapter})()).then((app) =>
      app.setGlobalPrefix('api').enableVersioning({ type: VersioningType.URI }).listen(3000, '0.0.0.0'));`;
    const paths = ['/api/v2/users/1', '/api/v2/users'];
    expect(await probeService({ 'server.cjs': server }, paths)).toMatchObject({
      routes: ['get /api/v2/users/{id}', 'get /api/v2/users', 'post /api/v2/users'],
      responses: [
        [500, 'no such table'],
        [400, 'unknown colour', 'size is too large'],
      ],
    });
  },
);

it.each([['server.cjs', (name: string) => `require('${name}')`]])(
  'reads the routes and errors of Hono in %s',
  async (file, load) => {
    const server = `const { Hono } = ${load('hono')};
    const { serve } = ${load('@hono/node-server')};
    const { OpenAPIHono } = ${load('@hono/zod-openapi')};
    const ok = (c) => c.json({});
    const fail = (message) => () => { throw new Error(message); };
    const users = new Hono().get('/fail', fail('no such table')).delete('/:id{[0-9]{1,3}}', ok);
    const posts = new OpenAPIHono().openapi({ method: 'put', path: '/{id}', responses: {} }, ok);
    posts.get('/fail', fail('no such post')).onError((error, c) => c.text('Not found', 404));
    const app = new Hono().basePath('/api').use((c, next) => next());
    app.route('/users', users).route('/posts', posts).get('/pages/:page?', ok).get('/files/*', ok);
    new Hono().get('/unserved', ok);
    serve({ fetch: new Hono().get('/metrics', ok).fetch, port: 9000 });
    serve({ fetch: app.fetch, port: 3000 });`;
    const paths = ['/api/users/fail', '/api/posts/fail', '/api/pages'];
    expect(await probeService({ [file]: server }, paths)).toMatchObject({
      routes: [
        'get /api/users/fail',
        'delete /api/users/{id}',
        'put /api/posts/{id}',
        'get /api/posts/fail',
        'get /api/pages',
        'get /api/pages/{page}',
        'get /metrics',
      ],
      ports: [3000, 9000],
      responses: [[500, 'no such table'], [404, 'no such post'], [200]],
    });
  },
);

it('reads the routes and errors of Koa', async () => {
  const server = `import Koa from 'koa';
    import Router from '@koa/router';
    import compose from 'koa-compose';
    import mount from 'koa-mount';
    const ok = (ctx) => { ctx.body = {}; };
    const posts = new Router().get('/', ok).delete('/:id', ok).all('/proxy', ok);
    const api = new Router({ prefix: '/api' }).use('/users/:user/posts', posts.routes());
    api.get('/fail', async () => { throw new Error('no such table'); });
    const admin = new Koa().use(new Router().post(['/ban', '/unban'], ok).routes());
    new Router().get('/unused', ok).routes();
    const app = new Koa().use((ctx, next) => next().catch(() => { ctx.status = 500; }));
    app.use(compose([api.routes(), api.allowedMethods()])).use(mount('/admin', admin));
    app.use(mount(new Koa().use(new Router().get('/health', ok).routes())));
    app.listen(3000);`;
  expect(await probeService({ 'server.mjs': server }, ['/api/fail', '/health'])).toMatchObject({
    routes: [
      'get /api/users/{user}/posts',
      'delete /api/users/{user}/posts/{id}',
      'get /api/fail',
      'post /admin/ban',
      'post /admin/unban',
      'get /health',
    ],
    responses: [[500, 'no such table'], [200]],
  });
});

it('reads the routes and errors of hapi', async () => {
  const server = `const server = require('@hapi/hapi').server({ port: 3000, host: '0.0.0.0' });
    const handler = () => { throw new Error('no such table'); };
    const register = (plugin) => plugin.route([
      { method: ['GET', 'PUT'], path: '/users/{id}', handler },
      { method: 'GET', path: '/files/{path*}', handler },
      { method: '*', path: '/proxy', handler },
    ]);
    server.register({ name: 'users', register }, { routes: { prefix: '/api' } }).then(() => server.start());`;
  expect(await probeService({ 'server.cjs': server }, ['/api/users/1'])).toMatchObject({
    routes: ['get /api/users/{id}', 'put /api/users/{id}'],
    responses: [[500, 'no such table']],
  });
});

it('lists no routes for a version whose internals are unknown', async () => {
  const files = {
    'app/server.cjs': `require('express/lib/express.js').application.use('/', () => {});
      require('hono/dist/hono.js');
      require('node:http').createServer((request, response) => response.end()).listen(3000);`,
    'app/node_modules/express/lib/express.js': 'exports.application = { use() {} };',
    'app/node_modules/hono/dist/hono.js': 'module.exports = null;',
  };
  expect(await probeService(files, ['/'])).toMatchObject({ routes: [], responses: [[200]] });
});
