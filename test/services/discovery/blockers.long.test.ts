import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';

import { unloadUserCode, Workshop } from '../../e2e/cli.ts';
import { matchMessage } from '../../message.ts';
import { writeFiles } from '../project/inspect/project-folder.ts';

let shop: Workshop;

beforeEach(() => {
  shop = new Workshop();
  symlinkSync(join(import.meta.dirname, '../../packages/node_modules'), shop.path('node_modules'));
});
afterEach(async () => {
  // The next simulation has the same name.
  await unloadUserCode();
  shop.remove();
});

/** Runs `init` on an Express service and a simulation with this `setup`, and returns its output. */
async function init(routes: string, setup = ''): Promise<string> {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node server.js' }, dependencies: { express: '5' } },
    'server.js': `const express = require('express');
      const app = express().use(express.json());
      ${routes}
      app.listen(3000);`,
    'splitbrain.sim.mjs': `import { simulation } from 'splitbrain';
      export default simulation({
        name: 'notes',
        services: { api: { entry: 'server.js' } },
        duration: '5s',
        async setup({ http }) { ${setup} },
      });`,
  });
  return (await shop.cli(['init'])).stdout;
}

const listRoutes = (login: string): string => `
  app.post('${login}', ({ body }, response) =>
    body.code === '4711' ? response.json({ pass: 'p' }) : response.sendStatus(401));
  app.use((request, response, next) => request.get('x-pass') === 'p' ? next() : response.sendStatus(401));
  app.post('/notes', ({ body }, response) => response.sendStatus(body.mood === 'calm' ? 201 : 400));`;

const logIn = (login: string, code: string): string => `
  const { body } = await http.post('api', '${login}', { code: '${code}' });
  return { auth: { headers: { 'x-pass': String(body.pass) } } };`;

it('blames the refused body, not a session that works', async () => {
  expect(await init(listRoutes('/unlock'), logIn('/unlock', '4711'))).toEqual(
    matchMessage(/Blocked.*write/, /sent +POST \/notes/, '.catch('),
  );
});

it('shows the failed request of a setup whose session is refused', async () => {
  expect(await init(listRoutes('/login'), logIn('/login', 'wrong'))).toEqual(
    matchMessage(/Blocked.*`setup`/, /setup +POST \/login.*401/),
  );
});

it('does not call a feature that is not simulated a failed start', async () => {
  const route = `app.get('/heap', (request, response) =>
    response.send(require('node:v8').writeHeapSnapshot()));`;
  expect(await init(route)).toEqual(matchMessage(/Blocked.*simulated/));
});

it('leaves out the route whose later work is not simulated, and learns the others', async () => {
  const output = await init(`const notes = [];
    app.post('/heap', (request, response) => {
      setTimeout(() => require('node:v8').writeHeapSnapshot(), 30);
      response.json({});
    });
    app.post('/notes', (request, response) => response.status(201).json({ id: notes.push({}) }));
    app.get('/notes', (request, response) => response.json(notes));`);
  expect(output).toMatch(/ok +201 +POST \/notes\s+ok +200 +GET \/notes\s+skipped +- +POST \/heap/);
  const { code, stdout } = await shop.cli(['run', '--set', 'faults=none']);
  expect(code, stdout).toBe(0);
});

it('names the route and the line of a statement that is not simulated', async () => {
  writeFiles(shop.folder, {
    'package.json': { scripts: { start: 'node api.js' }, dependencies: { express: '5', pg: '8' } },
    '.env.example': 'DATABASE_URL=postgres://postgres@localhost:5432/postgres',
    'api.js': `const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
      const query = (sql) => (request, response) => pool.query(sql).then(() => response.json({}));
      require('express')()
        .post('/maintenance', query('ALTER SYSTEM SET track_io_timing = on'))
        .post('/notes', query('select 1'))
        .listen(3000);`,
  });
  const { code, stdout } = await shop.cli(['init']);
  expect(code, stdout).toBe(0);
  expect(stdout).toMatch(
    /ok +200 +POST \/notes[^]*POST \/maintenance[^]*ALTER SYSTEM[^]*api\.js:2/,
  );
});

it('fills a list through its parent, although its last word names another resource', async () => {
  await init(`const links = [];
    app.post('/users/admin', (request, response) => response.status(201).json({ done: true }));
    app.post('/links', (request, response) => response.status(201).json(links.push({ id: 'k' + links.length })));
    app.get('/links/admin', (request, response) => response.json(links));
    app.post('/links/admin/ban/:id', ({ params }, response) =>
      response.sendStatus(links.some(({ id }) => id === params.id) ? 200 : 404));`);
  const { code, stdout } = await shop.cli(['run', '--set', 'faults=none']);
  expect(code, stdout).toBe(0);
  expect(stdout).not.toContain('never called');
});
