import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

import { expect, it } from 'vitest';

import { packagePath } from '../../../../src/util/package-paths.ts';
import { createProject } from './temporary-project.ts';

const UNUSED = 'function unused() {\n  return 0; // never\n}';
const SOURCES = {
  'server.ts': `import { createServer } from 'node:http';
import { price } from './price.js';
import tax from './tax.cjs';
interface Order { id: string }
createServer((request, response) => {
  if (request.url === '/none') {
    response.end(); // never
  }
  response.end(String(price() + tax()) + new Error('here').stack);
}).listen(3000);`,
  'price.js': `export function price() {\n  return 1;\n}\nexport ${UNUSED}`,
  'tax.cjs': `${UNUSED}\r\nmodule.exports = function tax() {\r\n  return 2;\r\n};`,
};
const PROJECT = {
  ...SOURCES,
  'package.json': { type: 'module' },
  'client.js':
    "export async function client({ http, wait }) { await wait('100ms'); await http.get('api', '/'); }",
  'api.yaml':
    'name: api\nduration: 1s\nfaults: none\nservices: { api: { entry: ./server.ts } }\nclients: { entry: ./client.js }',
};
const CLI = packagePath('bin/splitbrain.js');

async function runNode(cwd: string, args: string[], env: object = {}): Promise<string> {
  const options = { cwd, env: { PATH: process.env['PATH'], ...env } };
  return (await promisify(execFile)(process.execPath, args, options)).stdout;
}

it('a long pause at a breakpoint shows imports and simulated globals, and keeps the hash', async () => {
  const root = createProject({
    ...PROJECT,
    'debugger.cjs': `const session = new (require('node:inspector').Session)();
      const { writeSync } = require('node:fs');
      const now = performance.now.bind(performance);
      session.connect();
      session.post('Debugger.enable');
      session.post('Debugger.setBreakpointByUrl', { urlRegex: 'server.ts$', lineNumber: 8 });
      session.on('Debugger.paused', ({ params }) => {
        const { callFrameId } = params.callFrames[0];
        const expression = '[price(), process.pid, new Date().getFullYear(), request.url].join()';
        session.post('Debugger.evaluateOnCallFrame', { callFrameId, expression }, (_, { result }) => {
          process.once('exit', () => writeSync(1, 'console: ' + result.value));
        });
        for (const end = now() + 300; now() < end; );
      });`,
  });
  const run = [CLI, 'run', 'api.yaml'];
  const output = await runNode(root, ['--inspect=127.0.0.1:0', '-r', './debugger.cjs', ...run], {
    SPLITBRAIN_EVENT_SECONDS: '0.01',
  });
  expect(output).toContain('console: 1,101,2026,/');
  expect(output).toContain(/trace \w+/.exec(await runNode(root, run))![0]);
});
