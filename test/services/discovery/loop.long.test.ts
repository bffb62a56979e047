import { readFileSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';
import { writeFiles } from '../project/inspect/project-folder.ts';

const ROOT = join(import.meta.dirname, '../../..');
let shop;
let file;

beforeEach(() => {
  shop = new Workshop();
  file = 'splitbrain.sim.mjs';
  symlinkSync(join(ROOT, 'test/packages/node_modules'), shop.path('node_modules'));
});
afterEach(() => {
  shop.remove();
});

const read = (name = file) => readFileSync(shop.path(name), 'utf8');
const run = () => shop.cli(['run', '--set', 'faults=none']);

async function init(code) {
  const result = await shop.cli(['init']);
  expect(result.code, result.stdout + result.stderr).toBe(code);
  return result.stdout;
}

function writeExpress(routes, files = {}) {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node server.js' }, dependencies: { express: '5' } },
    'server.js': `const express = require('express');\nconst app = express().use(express.json());\n${routes}\napp.listen(3000);`,
    ...files,
  });
}

const TENANT = `app.use((request, response, next) => request.get('x-tenant') === 't' ? next() : response.sendStatus(401));
  app.post('/login', ({ body }, response) =>
    body.email === 'a@b.test' && body.password === 'only-i-know' ? response.json({ token: 'k' }) : response.sendStatus(401));
  app.post('/notes', (request, response) => response.sendStatus(request.get('authorization') === 'Bearer k' ? 201 : 401));`;

it.each([
  [
    'a header and a user',
    TENANT,
    "{ auth: { headers: { 'x-tenant': 't' } }, email: 'a@b.test', password: 'only-i-know' }",
  ],
])('uses %s from the setup of a simulation that the user wrote', async (_, routes, data) => {
  writeExpress(routes, {
    [file]: `import { simulation } from 'splitbrain';
export default simulation({ name: '${basename(shop.folder)}', services: { web: { entry: 'server.js' } }, duration: '20s', setup: () => (${data}) });`,
  });
  expect(await init(0)).toMatch(/ok +201 +POST \/notes/);
  expect(read().split('splitbrain init: begin')[1]).not.toContain('only-i-know');
  expect(await run()).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/(\d+) responses \(2xx: \1\)/),
  });
});

it('sends the cookie and the token of an earlier response with the login', async () => {
  writeExpress(`let isLoggedIn = false;
    app.get('/nonce', (request, response) => response.cookie('visit', 'v').json({ value: 'long-enough' }));
    app.use((request, response, next) =>
      request.get('cookie') === 'visit=v' && request.get('x-nonce') === 'long-enough' ? next() : response.sendStatus(403));
    app.post('/login', (request, response) => response.json((isLoggedIn = true)));
    app.post('/notes', (request, response) => response.sendStatus(isLoggedIn ? 201 : 401));`);
  expect(await init(0)).toContain('3 of 3 operations succeeded');
});

const NOTES =
  "app.post('/notes', (request, response) => response.sendStatus(request.get('x-key') ? 403 : 401));";

it('advises no login that does not exist', async () => {
  writeExpress(NOTES);
  const stdout = await init(2);
  expect(stdout).toMatch(/Blocked:.*credentials[^]*'x-key': '\.\.\.'/);
  expect(stdout).not.toMatch(/log in/i);
});

it("shows the service's own error if a guessed job fails too", async () => {
  writeExpress("throw new Error('the secret is too short');", {
    'package.json': { scripts: { start: 'node server.js', seed: 'node seed.js' } },
    'seed.js': "throw new Error('no demo data');",
  });
  expect(await init(2)).toMatch(
    /Blocked:[^]*the secret is too short[^]*This job failed[^]*no demo data/,
  );
});

it.each([
  [
    'a registration whose cookie opens little',
    `app.post('/signup', ({ body }, response) => response.cookie('a', typeof body.password).json({}));
    for (const path of ['/a', '/b', '/c']) app.post(path, (request, response) => response.sendStatus(401));`,
  ],
])('reports a failed login in spite of %s', async (_, routes) => {
  writeExpress(`app.post('/login', (request, response) => response.sendStatus(401));\n${routes}`);
  expect(await init(2)).toMatch(/Blocked:.*\n +sent +POST \/login/);
});

const ENVELOPE = `const notes = [];
app.use(({ body }, response, next) => (body?._method && body._method.toUpperCase().missing(), next()));
app.post('/notes', ({ body }, response) =>
  response.json(body?.text ? { code: 1, data: { id: notes.push(body.text) } } : { code: 0, msg: '参数错误' }));
app.get('/notes', (request, response) => response.json({ code: 1, data: notes }));
app.get('/drafts', (request, response) => response.json({ code: 2, msg: '暂无' }));`;

it('writes `succeeded` into a scenario file, which applies it', async () => {
  writeExpress(ENVELOPE);
  const scenario = /\S+\.yaml/.exec((await shop.cli(['init', './server.js'])).stdout)[0];
  shop.write(scenario, read(scenario).replace('code === 1', 'code === 5'));
  const { stdout, stderr } = await shop.cli(['run', scenario]);
  expect(stdout + stderr).toMatch(/succeeded\s+returned\s+false/);
});
