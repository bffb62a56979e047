import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';
import { writeFiles } from '../project/inspect/project-folder.ts';

let shop;

beforeEach(() => {
  shop = new Workshop();
  symlinkSync(join(import.meta.dirname, '../../packages/node_modules'), shop.path('node_modules'));
});
afterEach(() => {
  shop.remove();
});

/** Runs `init`. `report` is what it printed about the operations. */
async function init(...args) {
  const { code, stdout, stderr } = await shop.cli(['init', ...args]);
  expect(code, stdout + stderr).toBe(stdout.includes('\nBlocked: ') ? 2 : 0);
  return {
    stdout,
    report: /^Operations of[^]*?(?=\n(?:wrote|kept|updated) )/m.exec(stdout)?.[0],
    text: readFileSync(shop.path('splitbrain.sim.mjs'), 'utf8'),
  };
}

function copy(name) {
  cpSync(join(import.meta.dirname, 'projects', name), shop.folder, { recursive: true });
}

function writeExpress(routes, files = {}) {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node server.js' }, dependencies: { express: '5' } },
    'server.js': `const express = require('express');\nconst app = express().use(express.json());\n${routes}\napp.listen(3000);`,
    ...files,
  });
}

const runWithoutFaults = () => shop.cli(['run', '--set', 'faults=none', '--no-files']);

describe.each(['tasks'])('the project %s', (name) => {
  it('gets a client whose requests succeed without edits', async () => {
    copy(name);
    const { report, text } = await init();
    expect(report).toMatchSnapshot('report');
    expect(
      /^ {4}async (?:setup|client)[^]*?(?=\n {4}(?:invariants|\/\/ Overlaps))/m.exec(text)[0],
    ).toMatchSnapshot('client');
    expect(readdirSync(shop.folder).filter((file) => file.startsWith('.splitbrain'))).toEqual([]);
    const { code, stdout } = await runWithoutFaults();
    expect(code, stdout).toBe(0);
    expect(stdout).toMatch(/(\d+) responses \(2xx: \1\)/);
  });
});

it('links keys under other names, and leaves out a 5xx for an id that it invented', async () => {
  writeExpress(`const [accounts, payments] = [[], []];
    const add = (list, key) => list.push(key) && key;
    app.post('/accounts', (request, response) =>
      response.json({ id: crypto.randomUUID(), accountNo: add(accounts, 'AC-' + accounts.length) }));
    app.post('/payments', ({ body: { fromAccountNo: from, toAccountNo: to } }, response) =>
      from !== to && accounts.includes(from) && accounts.includes(to)
        ? response.json({ transactionId: add(payments, crypto.randomUUID()) })
        : response.sendStatus(404));
    app.get('/payments/:id', ({ params }, response) => response.sendStatus(payments.includes(params.id) ? 200 : 500));
    app.get('/loans/:id', (request, response) => response.sendStatus(500));`);
  const { report, text } = await init();
  expect(report).toMatch(/FAILED +500 +GET \/loans[^]*3 of 4/);
  expect(text).toContain('payment.transactionId');
  expect(text).not.toMatch(/^ *await .*loans/m);
});

it('writes a client that cannot pass if every write fails', async () => {
  writeExpress(`app.get('/docs', (request, response) => response.send('<h1>API</h1>'));
    app.get('/tasks', (request, response) => response.json([]));
    app.post('/tasks', () => { throw new Error('completely broken'); });`);
  const { report } = await init();
  expect(report).toContain('completely broken');
  expect(report).toContain('No write succeeded');
  expect((await runWithoutFaults()).code).not.toBe(0);
});

it('adds the fields that errors name inside a wrapper, and logs in again after deleting its user', async () => {
  writeExpress(`const users = new Set();
    app.post('/auth/register', ({ body }, response) => {
      if (!body.email || !body.password) return response.sendStatus(400);
      const id = [...users.add(users.size + Math.random())].at(-1);
      response.json({ user: { id }, tokens: { access: { token: 'a' + id }, refresh: { token: 'r' + id } } });
    });
    app.post('/auth/refresh', ({ body }, response) => response.sendStatus(users.has(Number(body.refreshToken?.slice(1))) ? 200 : 401));
    app.delete('/users/:id', (request, response) =>
      response.sendStatus(request.get('authorization') === 'Bearer a' + request.params.id && users.delete(Number(request.params.id)) ? 204 : 403));
    app.post('/comments', ({ body }, response) => {
      if (body.comment === undefined) return response.sendStatus(400);
      if (!JSON.stringify(body.comment).includes('"text"')) throw new Error('NOT NULL constraint failed: comments.text');
      response.json({});
    });`);
  const { report, text } = await init();
  expect(report).toContain('4 of 4 operations succeeded');
  expect(text).toContain('{ comment: { text: `text${++n}` } }');
  expect(text).not.toMatch(/^ *await .*session\.delete/m);
});

it('uses recorded requests, offers them otherwise, and copies no secret', async () => {
  writeExpress(
    `const ids = new Set();
    app.post('/login', (request, response) => response.json({ ticket: 'fresh-ticket' }));
    app.use((request, response, next) => request.get('authorization') === 'Ticket fresh-ticket' ? next() : response.sendStatus(401));
    app.post('/boxes', (request, response) => response.json({ label: [...ids.add('box' + ids.size)].at(-1) }));
    app.post('/moves', ({ body }, response) => response.sendStatus(ids.has(body.what) && body.mode === 'by air' ? 201 : 400));`,
    {
      'api.http': `# @name login
POST http://localhost:3000/login
Content-Type: application/json

{ "email": "ada@corp.test", "password": "real-password-99" }

###
# @name box
POST http://localhost:3000/boxes
Authorization: Ticket {{login.response.body.$.ticket}}

###
POST http://localhost:3000/moves
Authorization: Ticket {{login.response.body.$.ticket}}
Content-Type: application/json

{ "what": "{{box.response.body.$.label}}", "mode": "by air" }
`,
    },
  );
  const { stdout, report, text } = await init('--requests', 'api.http');
  expect(report).toContain('3 of 3 operations succeeded');
  expect(text).toContain("{ what: box.label, mode: 'by air' }");
  expect(stdout + text).not.toContain('real-password-99');
  rmSync(shop.path('splitbrain.sim.mjs'));
  expect((await init()).stdout).toContain('npx splitbrain init --requests api.http');
});

it('reports a malformed recording before it starts anything', async () => {
  writeExpress('', { 'session.har': '{\n"log": [' });
  const { code, stdout, stderr } = await shop.cli(['init', '--requests', 'session.har']);
  expect([code, stdout]).toEqual([64, '']);
  expect(stderr).toMatch(/session\.har:2/);
});

it.each([['throws', "throw new Error('DATABASE_URL is not set');", 'DATABASE_URL is not set']])(
  'says why a service that %s did not start, and writes a simulation',
  async (_, code, reason) => {
    writeExpress('', { 'server.js': code });
    const { stdout, report, text } = await init();
    expect(report).toBeUndefined();
    expect(stdout.split('\n\n').slice(1).join()).toContain(reason);
    expect(stdout).toMatch(/Blocked:.* start/);
    expect(stdout).not.toContain('.splitbrain');
    expect(text).toContain("command: 'npm start'");
    expect((await runWithoutFaults()).code).not.toBe(0);
  },
);

it('orders a listed product as a seeded user, and reviews each new shop once', async () => {
  writeExpress(
    `const shops = [];
    app.post('/login', ({ body }, response) =>
      body.email === 'admin@shop.test' ? response.json({ _id: 'user-1', token: 'a' }) : response.sendStatus(401));
    app.get('/products', (request, response) => response.json([{ _id: 'product-1' }]));
    app.post('/orders', ({ body: { orderItems, note } }, response) =>
      response.json(orderItems.map(({ _id }) => ({ 'product-1': { price: 1 } })[_id].price + note.trim())));
    app.post('/shops', (request, response) => response.json({ id: shops.push({}) }));
    app.post('/shops/:id/reviews', ({ params }, response) =>
      response.sendStatus((shops[params.id - 1].reviews = (shops[params.id - 1].reviews ?? 0) + 1) > 1 ? 400 : 201));`,
    { 'data/users.json': [{ email: 'admin@shop.test', password: '123456' }] },
  );
  const { report, text } = await init();
  expect(report).toContain('5 of 5 operations succeeded');
  expect(text).toContain('orderItems: [{ _id: product._id }]');
});
