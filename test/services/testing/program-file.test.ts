import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, it } from 'vitest';

import { isProgramFile } from '../../../src/services/testing/modules/program-file.ts';

const SERVER = `createServer((request, response) => response.end()).listen(3000);`;

it.each([
  ['a server', `import { createServer } from 'node:http';\n${SERVER}`, true],
  [
    'one that exports itself',
    `import express from 'express';\nexport const app = express();\napp.listen(80);`,
    true,
  ],
  [
    'one that asks Redis',
    `const { createClient } = require('redis');\nconst db = createClient({ url });\n${SERVER}`,
    true,
  ],
  ['a script', `console.log('done');`, true],
  [
    'a simulation',
    `import { simulation } from 'splitbrain';\nexport default simulation({});`,
    false,
  ],
  ['tests', `import { simTest } from './own.js';\nsimTest('a', {}, async () => {});`, false],
  [
    'a protocol as a plain object',
    `export default { name: 'p', createServer(context) {}, createClient(context) {} };`,
    false,
  ],
  ['what forwards another file', `export { default } from './queue.js';`, false],
  ['a module of nodes', `export class Node {}`, false],
])('distinguishes programs from simulations: %s', (_what, text, isProgram) => {
  const file = join(mkdtempSync(join(tmpdir(), 'splitbrain-program-')), 'file.js');
  writeFileSync(file, text);
  expect(isProgramFile(file)).toBe(isProgram);
});
