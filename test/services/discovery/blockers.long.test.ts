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
