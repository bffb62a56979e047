import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';
import { writeFiles } from '../project/inspect/project-folder.ts';

it('runs an experiment on a service whose package refuses a second registration', async () => {
  const shop = new Workshop();
  onTestFinished(() => {
    shop.remove();
  });
  writeFiles(shop.folder, {
    'node_modules/models/index.js': `exports.known = new Set();
      exports.define = (name) => {
        if (exports.known.has(name)) throw new Error(name + ' is already defined');
        exports.known.add(name);
      };`,
    'server.js': `require('models').define('Note');
      let count = 0;
      require('node:http').createServer(({ method }, response) =>
        response.end(String(method === 'POST' ? ++count : count))).listen(3000);`,
    'splitbrain.sim.mjs': `import { simulation } from 'splitbrain';
      export default simulation({
        name: 'notes',
        services: { api: { entry: 'server.js' } },
        async client({ http }) {
          await http.post('api', '/notes', {});
          await http.get('api', '/notes');
        },
        duration: '5s',
        checks: { 'requests-linearizable': true },
      });`,
  });
  const { code, stdout, stderr } = await shop.cli(['run', '--seed', '1.e1']);
  expect(code, stdout + stderr).toBe(0);
});
