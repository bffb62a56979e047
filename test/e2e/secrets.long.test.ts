import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';

import { afterAll, beforeAll, expect, it } from 'vitest';

import { writeFiles } from '../services/project/inspect/project-folder.ts';
import { Workshop } from './cli.ts';

/** Every secret contains this, so that any escaped or truncated copy does too. */
const MARK = /zqxw/i;
const SETTINGS = `SIGNING_SECRET="Zqxw f&ke/<v>_#1"
NOTIFY_URL=http://chat/rooms/ZQXW-ROOM?key=zqxw${'0123456789'.repeat(12)}
DB_PASSWORD=postgres
`;

/** It loads a file that only a run reveals, and crashes if its second call fails. */
const SERVER = `
Object.assign(process.env, require('node:util').parseEnv(require('node:fs').readFileSync('config/settings', 'utf8')));
const { SIGNING_SECRET: secret, NOTIFY_URL: url } = process.env;
console.log('starting without postgres', { secret });
require('node:http').createServer(async (request, response) => {
  await fetch('http://chat/rooms/lobby', { method: 'POST' }).catch(() => {});
  await fetch(url, { method: 'POST', body: JSON.stringify({ secret }) }).catch(() => {
    throw new Error('cannot sign with ' + secret + ' for ' + url);
  });
  response.end(JSON.stringify({ secret }));
}).listen(3000);
`;

const OPTIONS = `
import { http } from 'splitbrain/services';
const options = {
  services: { api: { entry: 'server.cjs' }, chat: http({ '*': { status: 200 } }) },
  async client({ http }) {
    await http.post('api', '/').catch(() => {});
  },
  faults: [{ kind: 'reset-connection', when: { request: 'POST /rooms/ZQ' + 'XW-ROOM', on: 'sent' } }],
};
`;

let shop: Workshop;

beforeAll(() => {
  shop = new Workshop();
  writeFiles(shop.folder, {
    'config/settings': SETTINGS,
    'server.cjs': SERVER,
    'splitbrain.sim.mjs': `import { simulation } from 'splitbrain';${OPTIONS}
      export default simulation({ ...options, name: 'rooms', duration: '1s' });`,
    'rooms.test.mjs': `import { simTest } from 'splitbrain/node-test';${OPTIONS}
      simTest('rooms', { ...options, seeds: 1, freshSeeds: 0, shrink: false }, (sim) => sim.run('1s'));`,
  });
  mkdirSync(shop.path('node_modules'));
  symlinkSync(join(import.meta.dirname, '../..'), shop.path('node_modules/splitbrain'));
});
afterAll(() => {
  shop.remove();
});

function readOutput(file: string): string {
  const text = readFileSync(file, 'utf8');
  if (!file.endsWith('.html')) return text;
  return inflateRawSync(
    Buffer.from(/>\s*([\w+/=]{500,})\s*</.exec(text)![1]!, 'base64'),
  ).toString();
}

it('masks secrets in the terminal and in every file, and the saved runs still replay', () => {
  const commands = [
    'fuzz --seeds 2 --workers 1 --junit junit.xml --jsonl events.jsonl --json > result.json',
    'replay last-failed -v',
    'replay .splitbrain/shrunk/*.yaml',
    'report last-failed -o report.html',
    'corpus add last-failed',
    'export last-failed --format jsonl -o trace.jsonl',
    'export last-failed --format markdown',
  ];
  const outputs = commands.map((command) => {
    const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' };
    const { code, stdout, stderr } = shop.shell(`$SPLITBRAIN ${command}`, { env });
    expect(code, command + stderr).toBe(/^(fuzz|replay)/.test(command) ? 1 : 0);
    expect(stderr).not.toMatch(/edited|changed/i);
    return stdout + stderr;
  });
  expect(outputs[1]).toContain('cannot sign with *** for http://chat/rooms/***?key=***');
  expect(outputs.join('\n')).not.toMatch(MARK);
  const files = readdirSync(shop.folder, { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules' && name !== 'config')
    .flatMap((entry) =>
      entry.isFile()
        ? [entry]
        : readdirSync(shop.path(entry.name), { withFileTypes: true, recursive: true }),
    )
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  expect(files.filter((file) => MARK.test(readOutput(file)))).toEqual([]);
  for (const name of ['junit.xml', 'result.json', 'report.html', 'trace.jsonl'])
    expect(readOutput(shop.path(name))).toContain('/rooms/***');
  expect(readOutput(shop.path('trace.jsonl'))).toContain('starting without postgres');
});

it("masks secrets in a test runner's output", () => {
  const { code, stdout, stderr } = shop.shell(`'${process.execPath}' rooms.test.mjs`);
  expect(code).toBe(1);
  expect(stdout).toContain('cannot sign with ***');
  expect(stdout + stderr).not.toMatch(MARK);
});
