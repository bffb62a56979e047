import { chmodSync } from 'node:fs';

import { expect, onTestFinished, test } from 'vitest';

import { Workshop } from '../../../e2e/cli.ts';

/** Adds what a later Node.js might have. */
const LATER_RELEASE = `const leak = () => 'reached the host';
const util = require('node:util');
util.later = leak;
util.laterManager = { request: leak };
require('node:worker_threads').laterId = 7;
require('node:worker_threads').Worker.prototype.later = leak;
require('node:fs').later = leak;
require('node:timers/promises').later = leak;
require('node:stream').Readable.prototype.later = leak;
Object.defineProperty(require('node:crypto').Hash.prototype, 'laterState', { get: leak, configurable: true });
URL.prototype[Symbol.dispose] = leak;
Math.later = leak;
Temporal.Now.later = leak;
process.later = leak;
globalThis.later = leak;`;

const USES = {
  'util.later': `require('util').later()`,
  'util.laterManager': `require('util').laterManager.request()`,
  'worker_threads.laterId': `require('worker_threads').laterId`,
  'worker_threads.Worker.prototype.later': `require('worker_threads').Worker.prototype.later()`,
  'fs.later': `require('fs').later()`,
  'timers.promises.later': `require('timers/promises').later()`,
  'stream.Readable.prototype.later': `process.stdin.later()`,
  'crypto.Hash.prototype.laterState': `require('crypto').createHash('md5').laterState`,
  'Math.later': `Math.later()`,
  'Temporal.Now.later': `Temporal.Now.later()`,
  'process.later': `process.later()`,
  later: `later()`,
};

test('a member of a later release is refused by name when it is used, and one of the test is not', () => {
  const workshop = new Workshop();
  onTestFinished(() => workshop.remove());
  const release = workshop.path(workshop.write('release.cjs', LATER_RELEASE));
  const node = workshop.path(
    workshop.write('node', `#!/bin/sh\nexec '${process.execPath}' -r '${release}' "$@"\n`),
  );
  chmodSync(node, 0o755);
  workshop.write(
    'host.cjs',
    `process.execPath = ${JSON.stringify(node)};
     globalThis.window = process.runner = {};
     Array.prototype.polyfilled = () => 'polyfill';`,
  );
  const uses = [...Object.values(USES), 'globalThis.later()', `new URL('a:b')[Symbol.dispose]()`];
  workshop.write(
    'app.cjs',
    `console.log(typeof window, typeof process.runner, [].polyfilled(), typeof { ...require('util') }.later);
     ${uses.map((use) => `try { console.log(${use}); } catch ({ message }) { console.log(message.split(' ')[2]); }`).join('\n')}`,
  );
  workshop.write(
    'scenario.yaml',
    'name: later\nservices:\n  app: { entry: ./app.cjs }\nduration: 1s\nfaults: none\n',
  );
  const { code, stdout } = workshop.spawned(['run', 'scenario.yaml', '--verbose', '--no-files'], {
    env: { NODE_OPTIONS: `-r ${release} -r ${workshop.path('host.cjs')}` },
  });
  expect([...stdout.matchAll(/app prints: (.*)/g)].map(([, line]) => line)).toEqual([
    'undefined undefined polyfill function',
    ...Object.keys(USES),
    'later',
    'URL.prototype[Symbol(dispose)]',
  ]);
  expect(code).toBe(2);
});
