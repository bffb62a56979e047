import { cpSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';
import { matchMessage } from '../../message.ts';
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

describe.each(['forum', 'tasks'])('the project %s', (name) => {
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

it('learns a body from the methods that a handler calls, from errors and from validators', async () => {
  writeExpress(`const [Joi, v] = [require('joi'), require('valibot')];
    app.post('/orders', (request, response) => {
      const { body } = request;
      const text = [body.name.substring(0, 2), body.tags.split(','), body.count.padStart(3)];
      const others = [body.size.toFixed(1), body.route.flatMap((stop) => stop.toUpperCase())];
      response.status(201).json({ text, others });
    });
    app.post('/posts', (request, response) => {
      const sent = Object.keys(request.body);
      const missing = ['title', 'body'].find((name) => !sent.includes(name));
      response.status(missing ? 422 : 201).json({ error: missing && missing + ' should not be empty' });
    });
    app.post('/cars', ({ body: { year, price } }, response) => {
      if (typeof year !== 'string' || typeof price !== 'string') throw new TypeError('Expected a string');
      response.json({});
    });
    const hat = Joi.object({ body: Joi.object({ size: Joi.string().valid('S').required() }) });
    app.post('/hats', ({ body }, response) =>
      response.sendStatus(hat.prefs({ abortEarly: false }).validate({ body }).error ? 400 : 201));
    const shirt = v.object({ shirt: v.object({ size: v.picklist(['S', 'M']), worn: v.boolean() }) });
    app.post('/shirts', ({ body }, response) => response.sendStatus(v.safeParse(shirt, body).success ? 201 : 400));
    app.get('/health', (request, response) => response.sendStatus(200));`);
  const { stdout, text } = await init();
  expect(stdout).toContain('5 of 5');
  expect(stdout).toContain('1 operation (1 not tried)');
  expect(text).toContain("{ year: '2026', price: '1' }");
  expect(text).toContain("'/hats', { size: 'S' }");
  expect(text).toContain("{ shirt: { size: 'S', worn: true } }");
  expect((await runWithoutFaults()).stdout).toMatch(/(\d+) responses \(2xx: \1\)/);
});

it('repeats the write that each ending needs, and reads what the ending creates', async () => {
  writeExpress(`let isHeld = false;
    const [sales, orders] = [[], []];
    const release = () => isHeld && !(isHeld = false);
    app.post('/basket/reserve', (request, response) => response.json({ isHeld: (isHeld = true) }));
    app.post('/basket/cancel', (request, response) => response.sendStatus(release() ? 200 : 409));
    app.post('/basket/checkout', ({ body: { courier } }, response) => {
      if (typeof courier !== 'string') return response.sendStatus(400);
      release() ? response.json({ saleId: 70 + sales.push(courier) }) : response.sendStatus(409);
    });
    app.get('/sales/:id', ({ params }, response) => response.sendStatus(sales[params.id - 71] ? 200 : 500));
    app.post('/orders', (request, response) => response.json({ id: orders.push(0) }));
    for (const [action, from] of [['deliver', 2], ['ship', 1], ['pay', 0]])
      app.post('/orders/:id/' + action, ({ params: { id } }, response) =>
        response.sendStatus(orders[id - 1] === from && ++orders[id - 1] ? 200 : 409));`);
  const { report, text } = await init();
  expect(report).toContain('8 of 8');
  expect(text).toMatch(/reserve.*\n.*cancel[^]*reserve.*\n.*checkout/);
  expect(text).toMatch(/if \(newOrder\d*\) \{\n.*pay.*\n.*ship.*\n.*deliver/);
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

it('keeps a request that crashes the service, so that the first run finds the crash', async () => {
  writeExpress(`app.post('/notes', (request, response) => response.json({}));
    app.post('/transfers', (request, response) => {
      setImmediate(() => { throw new TypeError('planted'); });
      response.json({});
    });`);
  const { report } = await init();
  expect(report).toMatch(/\n\nFinding: POST \/transfers crashes the service: TypeError: planted/);
  expect(report).toContain('server.js:5');
  expect((await runWithoutFaults()).stdout).toContain('api crashed: TypeError: planted');
});

it('keeps a request that gets a 5xx beside one that works, and lists what it leaves out', async () => {
  writeExpress(`app.post('/carts', (request, response) => response.json({}));
    app.post('/payments', (request, response) => response.json(request.user.id));
    app.put('/plans/:id', (request, response) => response.sendStatus(418));`);
  const { text } = await init();
  expect(text).toContain("// await check(http.put('api', '/plans/");
  expect(text).toContain("skippedRoutes: ['PUT /plans/:id']");
  const { code, stdout } = await shop.cli(
    'fuzz --seeds 1 --strategy random -j 0 --no-shrink'.split(' '),
  );
  expect(code).toBe(1);
  expect(stdout).toContain('POST /payments responds with 5xx');
});

it('writes its guess that a route of a mock is only a question', async () => {
  writeExpress(
    `app.post('/orders', async (request, response) => {
      for (const path of ['/oauth/token', '/check-out']) await fetch(process.env.PAY_URL + path, { method: 'POST' });
      response.json({});
    });`,
    { '.env': 'PAY_URL=https://api.pay.example\n' },
  );
  const { text } = await init();
  expect(text).toMatch(/a guess[^]*safeToRepeat: \['POST \/oauth\/token'\]/);
  expect(text).toContain("'requests-atomic': true");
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

it('leaves out a guessed job that fails, if the service starts without it', async () => {
  writeExpress("app.post('/notes', (request, response) => response.json({}));", {
    'package.json': { scripts: { start: 'node server.js', seed: 'node seed.js' } },
    'seed.js': "throw new Error('no tables yet');",
  });
  const { stdout, text } = await init();
  expect(stdout).toMatch(/This job failed[^]*no tables yet[^]*1 of 1 operations succeeded/);
  expect(text).not.toContain('seed');
});

it.each([
  ['throws', "throw new Error('DATABASE_URL is not set');", 'DATABASE_URL is not set'],
  ['never listens', 'setInterval(() => {}, 1000);', 'api'],
])('says why a service that %s did not start, and writes a simulation', async (_, code, reason) => {
  writeExpress('', { 'server.js': code });
  const { stdout, report, text } = await init();
  expect(report).toBeUndefined();
  expect(stdout.split('\n\n').slice(1).join()).toContain(reason);
  expect(stdout).toMatch(/Blocked:.* start/);
  expect(stdout).not.toContain('.splitbrain');
  expect(text).toContain("command: 'npm start'");
  expect((await runWithoutFaults()).code).not.toBe(0);
});

it('tries only the first operations of a huge API, and says how to choose others', async () => {
  writeExpress(
    "for (let i = 0; i < 200; i++) app.post('/r' + i, (request, response) => response.json({}));",
  );
  const { report } = await init();
  expect(report).toEqual(matchMessage('120 of 120', 30));
  expect(report.replaceAll('\n', ' ')).toMatch(/has 200 operations.*--requests/);
});

it('names a host outside the simulation that an operation needs', async () => {
  writeExpress(
    "app.post('/mails', async (request, response) => response.json(await fetch('https://mail.example.test')));",
  );
  expect((await init()).report).toEqual(matchMessage('mail.example.test'));
});

it('takes ids from an earlier segment, and from the list in the response of a parent', async () => {
  writeExpress(`const posts = new Map();
    let next = 100;
    const withPost = (change) => (request, response) => {
      const post = posts.get(Number(request.params.id));
      if (post === undefined || change(post, request) === false) return response.sendStatus(400);
      response.json(post);
    };
    const remove = (list, id) => list.some((one, at) => one.id === Number(id) && list.splice(at, 1));
    app.post('/posts', (request, response) =>
      response.json(posts.set(++next, { id: next, comments: [], tags: [] }).get(next)));
    app.put('/posts/like/:id', withPost((post) => !post.isLiked && (post.isLiked = true)));
    app.put('/posts/unlike/:id', withPost((post) => post.isLiked === true && delete post.isLiked));
    app.post('/posts/comment/:id', withPost((post, { body }) => post.comments.push({ id: ++next, text: body.text })));
    app.delete('/posts/comment/:id/:comment_id', withPost((post, { params }) => remove(post.comments, params.comment_id)));
    app.put('/posts/:id/tags', withPost((post, { body }) => post.tags.unshift({ id: ++next, name: body.name })));
    app.delete('/posts/:id/tags/:tag', withPost((post, { params }) => remove(post.tags, params.tag)));`);
  const { report, text } = await init();
  expect(report).toEqual(matchMessage('7 of 7', 'sends 7'));
  expect(text).toContain('newComment.comments.at(-1).id');
  expect(text).toContain('newTag.tags[0].id');
});

it('finds a token by its shape, and sends it in x-auth-token after a refusal with 400', async () => {
  writeExpress(`const token = 'eyJhbGciOiJub25lIn0.eyJpZCI6MX0.c2lnbmVk';
    app.post('/login', (request, response) => response.json({ data: token }));
    app.post('/notes', (request, response) =>
      request.get('x-auth-token') === token ? response.json({}) : response.status(400).json({ message: 'No token' }));`);
  expect((await init()).report).toContain('2 of 2 operations succeeded');
});

it('reports a missing table, and not the failure of a later guess', async () => {
  writeExpress(`app.post('/members', ({ body: { email } }) => {
      throw new Error(typeof email === 'string' ? 'no such table: members, for ' + email : 'bad email');
    });`);
  expect((await init()).report).toEqual(matchMessage('table members'));
});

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

it('starts a TypeScript service whose packages would register ts-node', async () => {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'ts-node server.ts' }, dependencies: { express: '5' } },
    'settings.ts': 'export const port: number = 3000;',
    'server.ts': `if (!require.extensions['.ts']) throw new Error('would register ts-node');
      require('module')._preloadModules(['./settings.ts']);
      require('express')().post('/notes', (_, response) => response.json({})).listen(require('./settings.ts').port);`,
  });
  expect((await init()).report).toContain('1 of 1 operations succeeded');
});

it('reads the routes of a Fastify that has no diagnostics channel', async () => {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node server.js' }, dependencies: { fastify: '5' } },
    'server.js': `const { channel } = require('diagnostics_channel');
      Object.defineProperty(channel('fastify.initialization'), 'hasSubscribers', { value: false });
      require('fastify')().post('/cars', async () => ({})).listen({ port: 3000, host: '0.0.0.0' });`,
  });
  expect((await init()).report).toMatch(/ok +200 +POST \/cars/);
});

it('sends the current password if an update of the user fails without it', async () => {
  writeExpress(`app.post('/register', ({ body: { email, password } }, response) =>
      email && password ? response.json({ token: 'a' }) : response.sendStatus(400));
    app.put('/user', ({ body: { bio, password } }, response) => response.sendStatus(bio && password ? 200 : 500));`);
  expect((await init()).report).toMatch(/ok +200 +PUT \/user/);
});
