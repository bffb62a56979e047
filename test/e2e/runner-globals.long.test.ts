import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const LIBRARY = fileURLToPath(new URL('../../dist/commonjs/index.js', import.meta.url));

/** Loads the library as jest does: its modules see a global object that is not the host's. */
const PROGRAM = `
const { readFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { createContext, runInContext, Script } = require('node:vm');

const context = createContext({});
const own = runInContext('globalThis', context);
for (const name of Object.getOwnPropertyNames(globalThis))
  if (!(name in own)) own[name] = globalThis[name];
const loaded = new Map();
function load(file) {
  if (loaded.has(file)) return loaded.get(file).exports;
  const module = { exports: {} };
  loaded.set(file, module);
  const host = createRequire(file);
  const near = (id) => (id.startsWith('.') ? load(host.resolve(id)) : host(id));
  const text = '(function (exports, require, module, __filename) {' + readFileSync(file, 'utf8') + '\\n})';
  new Script(text, { filename: file }).runInContext(context)(module.exports, near, module, file);
  return module.exports;
}

const tests = [];
const face = { register: (name, body) => tests.push(body), rerun: () => '' };
const { simTestWith } = load(${JSON.stringify(LIBRARY)});
simTestWith(face)(
  'greets',
  {
    services: { desk: { entry: './desk.js' } },
    clients: 1,
    async client({ http, wait }) {
      await wait('100ms');
      const { body } = await http.get('desk', '/');
      if (body !== EXPECTED) throw new Error('it says ' + body);
    },
    seeds: 1,
  },
  (sim) => sim.run('1s'),
);
tests[0]().then(() => console.log('passed'), (error) => console.log(String(error)));
`;

/** Runs the program with a client that expects `greeting`, and returns the output. */
function runProgram(greeting: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-globals-'));
  try {
    const desk = `require('node:http').createServer((_, answer) => answer.end('hello')).listen(3000);`;
    writeFileSync(join(folder, 'desk.js'), desk);
    writeFileSync(
      join(folder, 'program.cjs'),
      PROGRAM.replace('EXPECTED', JSON.stringify(greeting)),
    );
    const options = { cwd: folder, encoding: 'utf8', timeout: 20_000 } as const;
    return execFileSync(process.execPath, ['program.cjs'], options);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

it('runs services where a test runner gives modules another global object', () => {
  expect(runProgram('hello')).toBe('passed\n');
  expect(runProgram('good day')).toContain('it says hello');
});
