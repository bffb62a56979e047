import { expect, test } from 'vitest';

import { createLocalProject } from './local-project.ts';

test.each([
  [
    'imports a URL object, as sequelize-cli does',
    "import(require('node:url').pathToFileURL('done.js'));",
  ],
  [
    'asks for the flags of V8, as older versions of knex do',
    "require('v8flags')((error) => error || require('./done.js'));",
  ],
])('a job completes that %s', async (_, code) => {
  const project = createLocalProject({
    'package.json': {},
    'job.js': `process.exitCode = 1; ${code}`,
    'done.js': 'process.exitCode = 0;',
    'server.js': "require('node:http').createServer((_, response) => response.end()).listen(80);",
    'splitbrain.sim.mjs': `import { simulation } from 'splitbrain';
      export default simulation({
        name: 'job-tool-${code.length}',
        services: { job: { entry: 'job.js', job: true }, api: { entry: 'server.js' } },
        client: ({ http }) => http.get('api', '/'),
        duration: '1s',
      });`,
  });
  const { code: status, output } = await project.cli('run', '--no-files');
  expect(status, output).toBe(0);
});
