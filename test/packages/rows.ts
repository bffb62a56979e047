import { expect } from 'vitest';

import type { ServiceOptions } from '../../src/scenario/spec/services.ts';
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
  readonly beside?: ServiceOptions['services'];
  /** The expected response body, both before and after the kill. */
  readonly answer: unknown;
}

const own = (entry: string, answer: unknown, more: Partial<Row> = {}): Row => ({
  entry: `services/${entry}`,
  answer,
  ...more,
});
const query = (body: string): Partial<Row> => ({ path: '/graphql', body: { query: body } });
const ok = { ok: true };
const onPostgres: Partial<Row> = {
  env: { DATABASE_URL: 'postgres://app:secret@db/shop' },
  beside: { db: postgres() },
};

/** Test cases by package name. `docs/guides/services.md` lists these packages as supported. */
export const rows: Readonly<Record<string, Row>> = {
  express: own('express.cjs', { id: '7' }, { path: '/7' }),
  koa: own('koa.cjs', { path: '/' }),
  fastify: own('fastify.cjs', ok),
  'fastify-cli': {
    entry: 'node_modules/fastify-cli/cli.js',
    argv: ['start', '-p', '3000', '-a', '0.0.0.0', 'services/fastify-app.cjs'],
    answer: ok,
  },
  '@nestjs/core': own('nestjs.cjs', 'hello'),
  '@hapi/hapi': own('hapi.cjs', ok),
  hono: own('hono.mjs', ok),
  h3: own('h3.mjs', ok),
  polka: own('polka.cjs', 'hello'),
  restify: own('restify.cjs', ok),
  micro: own('micro.cjs', ok),
  '@adonisjs/http-server': own('adonis.mjs', 'hello'),
  '@feathersjs/feathers': own('feathers.mjs', [{ id: 1 }], { path: '/notes' }),
  moleculer: own('moleculer.cjs', 'sum 2'),
  '@trpc/server': own('trpc.mjs', { result: { data: 'world' } }, { path: '/hello' }),
  '@apollo/server': own(
    'apollo.mjs',
    { data: { hello: 'world' } },
    { body: { query: '{ hello }' } },
  ),
  mercurius: own('mercurius.cjs', { data: { add: 3 } }, query('{ add(x: 1, y: 2) }')),
  'graphql-yoga': own('graphql-yoga.mjs', { data: { hello: 'world' } }, query('{ hello }')),
  'json-server': {
    entry: 'node_modules/json-server/lib/cli/bin.js',
    argv: ['--port', '3000', '--host', '0.0.0.0', 'services/posts.json'],
    path: '/posts',
    answer: [{ id: 1 }],
  },
  'http-server': {
    entry: 'node_modules/http-server/bin/http-server',
    argv: ['-p', '3000', 'services'],
    path: '/posts.json',
    answer: { posts: [{ id: 1 }] },
  },
  'http-proxy': own('http-proxy.cjs', 'behind'),
  'oidc-provider': own(
    'oidc-provider.mjs',
    expect.objectContaining({ issuer: 'http://api:3000' }),
    {
      path: '/.well-known/openid-configuration',
    },
  ),
  passport: own('passport.cjs', { name: 'ann' }, { path: '/?username=ann&password=open' }),
  ws: own('ws.cjs', 'echo hello'),
  'socket.io': own('socket-io.cjs', 'websocket hello you'),
  axios: own('axios.mjs', 'got inner'),
  got: own('got.mjs', 'got inner'),
  undici: own('undici.mjs', 'got inner'),
  'node-fetch': own('node-fetch.mjs', 'got inner'),
  superagent: own('superagent.cjs', 'got inner'),
  nodemailer: own('nodemailer.cjs', 'to c@d.org'),
  opossum: own('opossum.cjs', 'timeout 100,open 100,reject 100,halfOpen 600'),
  cockatiel: own('cockatiel.cjs', '0,100,200'),
  bottleneck: own('bottleneck.cjs', '3,202,402'),
  'p-retry': own('p-retry.mjs', '3 300'),
  'node-cron': own('node-cron.cjs', 'late by 0 ms'),
  'lru-cache': own('lru-cache.mjs', '1 undefined'),
  'pg-boss': own('pg-boss.mjs', { to: 'ann' }, onPostgres),
  winston: own('winston.cjs', 'logged'),
  pino: own('pino.cjs', 'logged'),
  log4js: own('log4js.cjs', 'logged'),
  'prom-client': own('prom-client.cjs', 'asked 1'),
};

/** Test cases for the clients that are built into Node.js. */
export const ofNode: Readonly<Record<string, Row>> = {
  WebSocket: own('websocket.cjs', 'echo hello'),
  fetch: own('fetch.mjs', 'got inner'),
};
