import { expect } from 'vitest';

import type { ServiceOptions } from '../../src/services/spec/service-options.ts';
import { postgres } from '../../src/api/services.ts';

/** A third-party service, or a minimal service built on a library. */
export interface Row {
  /** A file in `services`, or the package's CLI. */
  readonly entry: string;
  readonly argv?: readonly string[];
  readonly path?: string;
  readonly body?: unknown;
  readonly env?: Readonly<Record<string, string>>;
  /** The backing servers that the service needs. */
  readonly servers?: ServiceOptions['services'];
  /** The expected response body, both before and after the kill. */
  readonly response: unknown;
}

const fixture = (entry: string, response: unknown, more: Partial<Row> = {}): Row => ({
  entry: `services/${entry}`,
  response,
  ...more,
});
const query = (body: string): Partial<Row> => ({ path: '/graphql', body: { query: body } });
const ok = { ok: true };
const onPostgres: Partial<Row> = {
  env: { DATABASE_URL: 'postgres://app:secret@db/shop' },
  servers: { db: postgres() },
};

/** Test cases by package name. `docs/reference/packages.md` lists these packages as supported. */
export const rows: Readonly<Record<string, Row>> = {
  express: fixture('express.cjs', { id: '7' }, { path: '/7' }),
  koa: fixture('koa.cjs', { path: '/' }),
  fastify: fixture('fastify.cjs', ok),
  'fastify-cli': {
    entry: 'node_modules/fastify-cli/cli.js',
    argv: ['start', '-p', '3000', '-a', '0.0.0.0', 'services/fastify-app.cjs'],
    response: ok,
  },
  '@nestjs/core': fixture('nestjs.cjs', 'hello'),
  '@hapi/hapi': fixture('hapi.cjs', ok),
  hono: fixture('hono.mjs', ok),
  h3: fixture('h3.mjs', ok),
  polka: fixture('polka.cjs', 'hello'),
  restify: fixture('restify.cjs', ok),
  micro: fixture('micro.cjs', ok),
  '@adonisjs/http-server': fixture('adonis.mjs', 'hello'),
  '@feathersjs/feathers': fixture('feathers.mjs', [{ id: 1 }], { path: '/notes' }),
  moleculer: fixture('moleculer.cjs', 'sum 2'),
  '@trpc/server': fixture('trpc.mjs', { result: { data: 'world' } }, { path: '/hello' }),
  '@apollo/server': fixture(
    'apollo.mjs',
    { data: { hello: 'world' } },
    { body: { query: '{ hello }' } },
  ),
  mercurius: fixture('mercurius.cjs', { data: { add: 3 } }, query('{ add(x: 1, y: 2) }')),
  'graphql-yoga': fixture('graphql-yoga.mjs', { data: { hello: 'world' } }, query('{ hello }')),
  'json-server': {
    entry: 'node_modules/json-server/lib/cli/bin.js',
    argv: ['--port', '3000', '--host', '0.0.0.0', 'services/posts.json'],
    path: '/posts',
    response: [{ id: 1 }],
  },
  'http-server': {
    entry: 'node_modules/http-server/bin/http-server',
    argv: ['-p', '3000', 'services'],
    path: '/posts.json',
    response: { posts: [{ id: 1 }] },
  },
  'http-proxy': fixture('http-proxy.cjs', 'behind'),
  'oidc-provider': fixture(
    'oidc-provider.mjs',
    expect.objectContaining({ issuer: 'http://api:3000' }),
    {
      path: '/.well-known/openid-configuration',
    },
  ),
  passport: fixture('passport.cjs', { name: 'ann' }, { path: '/?username=ann&password=open' }),
  ws: fixture('ws.cjs', 'echo hello'),
  'socket.io': fixture('socket-io.cjs', 'websocket hello you'),
  axios: fixture('axios.mjs', 'got inner'),
  got: fixture('got.mjs', 'got inner'),
  undici: fixture('undici.mjs', 'got inner'),
  'node-fetch': fixture('node-fetch.mjs', 'got inner'),
  superagent: fixture('superagent.cjs', 'got inner'),
  nodemailer: fixture('nodemailer.cjs', 'to c@d.org'),
  opossum: fixture('opossum.cjs', 'timeout 100,open 100,reject 100,halfOpen 600'),
  cockatiel: fixture('cockatiel.cjs', '0,100,200'),
  bottleneck: fixture('bottleneck.cjs', '3,202,402'),
  'p-retry': fixture('p-retry.mjs', '3 300'),
  'node-cron': fixture('node-cron.cjs', 'late by 0 ms'),
  'lru-cache': fixture('lru-cache.mjs', '1 undefined'),
  'pg-boss': fixture('pg-boss.mjs', { to: 'ann' }, onPostgres),
  winston: fixture('winston.cjs', 'logged'),
  pino: fixture('pino.cjs', 'logged'),
  log4js: fixture('log4js.cjs', 'logged'),
  'prom-client': fixture('prom-client.cjs', 'asked 1'),
};

/** Test cases for the clients that are built into Node.js. */
export const builtInRows: Readonly<Record<string, Row>> = {
  WebSocket: fixture('websocket.cjs', 'echo hello'),
  fetch: fixture('fetch.mjs', 'got inner'),
};
