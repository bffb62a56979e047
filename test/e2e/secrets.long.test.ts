import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';

import { writeFiles } from '../services/project/inspect/project-folder.ts';
import { useCliProcess } from './cli-process.ts';
import { Workshop } from './cli.ts';

/** Every secret contains this, so that any escaped or truncated copy does too. */
const MARK = /zqxw/i;

const COMMIT = '0fa4e0fa4e1fa4e2fa4e3fa4e4fa4e5fa4e6fa4e';

const SHELL = {
  TENANT: 'zqxw5Hq8Zr2Lm7Xc4Vb9',
  CI_COMMIT: COMMIT,
  JWT_SECRET: 'zqxw-interpolated',
  PASSED_TOKEN: 'zqxw-passed',
  MOUNTED: 'zqxw-mounted',
  RENAMED_TOKEN: 'zqxw-renamed',
  CLIENT_TOKEN: 'zqxw-client',
  ADMIN_PASSWORD: 'zqxw',
  PIN: 'e',
};

/** It prints and sends all its settings, and crashes if its second call fails. */
const SERVER = `
const { existsSync, readFileSync } = require('node:fs');
Object.assign(process.env, require('node:util').parseEnv(readFileSync('config/settings', 'utf8')));
const { SIGNING_SECRET: secret, NOTIFY_URL: url } = process.env;
const mounted = ['/run/secrets/a', '/run/secrets/b'].filter(existsSync).map((file) => readFileSync(file, 'utf8'));
const files = [require('./config/app.json'), readFileSync('config/app.toml', 'utf8')];
const body = JSON.stringify([process.env, process.argv, mounted, files]);
console.log('starting without postgres', body);
require('node:http').createServer(async (request, response) => {
  console.log(request.url, request.headers);
  const session = require('node:crypto').randomUUID();
  response.setHeader('set-cookie', 'sid=' + session);
  if (request.method === 'GET') return response.end();
  await fetch('http://chat/rooms/lobby', { method: 'POST' }).catch(() => {});
  await fetch(url, { method: 'POST', body }).catch(() => {
    throw new Error('cannot sign with ' + secret + ' for ' + url + JSON.stringify([files, process.env.STREAM_KEY, request.headers]));
  });
  response.end(body);
}).listen(3000);
`;

const OPTIONS = `
import { readFileSync } from 'node:fs';
import { http, redis } from 'splitbrain/services';
const options = {
  compose: 'compose.yaml',
  services: {
    api: { env: { ALIAS: process.env.RENAMED_TOKEN, API_KEY: 'zqxw-module', SAME: 'zqxw-server', STREAM_KEY: 'zqxw_4f9a1c7e2b8d6035a1f4' } },
    cache: redis({ password: 'zqxw-server' }),
    chat: http({ '*': { status: 200 } }),
  },
  async client({ http }) {
    const login = await http.get('api', '/').catch(() => null);
    const headers = { authorization: 'Bearer zq' + 'xw-hard-coded', cookie: String(login?.headers['set-cookie']), tenant, region };
    await http.post('api', '/?from=' + token, {}, { headers }).catch(() => {});
  },
  faults: [{ kind: 'reset-connection', when: { request: 'POST /rooms/ZQ' + 'XW-ROOM', on: 'sent' } }],
  checks: false,
};
const { CLIENT_TOKEN: token, TENANT: tenant } = process.env;
const region = readFileSync('config/region', 'utf8');
`;

const INPUTS: Record<string, string> = {
  'config/settings': `SIGNING_SECRET="Zqxw f&ke/<v>_#1"
NOTIFY_URL=http://chat/rooms/ZQXW-ROOM?key=zqxw${'0123456789'.repeat(12)}
DB_PASSWORD=postgres
`,
  'config/api.env': 'FILE_TOKEN=zqxw-env-file',
  'config/app.json': '{ "stripeSecretKey": "zqxw-json" }',
  'config/app.toml': 'account = "zqxw7Qx2Lk9Vb4Nz8Rt1"',
  'config/region': 'zqxw3Jd5Fg0Pc6Hs1Yw8',
  'seeds.txt': COMMIT,
  'config/b': 'zqxw-secret-file\n',
  'server.cjs': SERVER,
  Dockerfile: 'FROM node\nARG NPM_TOKEN\nENV BUILT=$NPM_TOKEN\nWORKDIR /app\nCOPY . .',
  'compose.yaml': `
services:
  api:
    build: { context: ., args: { NPM_TOKEN: zqxw-build } }
    command: node server.cjs --token zqxw-flag \${JWT_SECRET} \${OTHER_SECRET:-zqxw-default}
    env_file: config/api.env
    environment:
      - PASSED_TOKEN
      - ADMIN_PASSWORD
      - PIN
      - DATABASE_URL=postgres://app:zqxw-url@db/app
    secrets: [a, b]
secrets: { a: { environment: MOUNTED }, b: { file: config/b } }`,
  'splitbrain.sim.mjs': `import { simulation } from 'splitbrain';${OPTIONS}
    export default simulation({ ...options, name: 'rooms', duration: '1s' });`,
  'rooms.test.mjs': `import { simTest } from 'splitbrain/node-test';${OPTIONS}
    simTest('rooms', { ...options, seeds: 1, freshSeeds: 0, shrink: false }, (sim) => sim.run('1s'));`,
  'client.mjs': `export const client = ({ http }) => http.post('api', '/').catch(() => {});`,
  'shop.yaml': `
name: shop
duration: 1s
services:
  api:
    command: INLINE_TOKEN=zqxw-inline node server.cjs --password zqxw-flag
    env: { API_KEY: zqxw-literal, DB_PASSWORD: zqxw }
  cache: { redis: { password: zqxw-server } }
  chat: { http: { '*': { status: 200 } } }
clients: { entry: client.mjs }
faults: [{ kind: reset-connection, when: { request: POST /rooms/Z*, on: sent } }]`,
};

const cli = useCliProcess();
let shop: Workshop;

beforeAll(() => {
  shop = new Workshop();
  writeFiles(shop.folder, INPUTS);
  mkdirSync(shop.path('node_modules'));
  symlinkSync(join(import.meta.dirname, '../..'), shop.path('node_modules/splitbrain'));
});
afterAll(() => {
  shop.remove();
});

function readOutput(file: string): string {
  const bytes = readFileSync(shop.path(file));
  if (file.endsWith('.gz')) return gunzipSync(bytes).toString();
  if (!file.endsWith('.html')) return bytes.toString();
  const packed = />\s*([\w+/=]{500,})\s*</.exec(bytes.toString())![1]!;
  return inflateRawSync(Buffer.from(packed, 'base64')).toString();
}

function listOutputs(folder = '.'): string[] {
  return readdirSync(shop.path(folder), { withFileTypes: true }).flatMap((entry) => {
    const file = join(folder, entry.name);
    if (entry.isDirectory()) return listOutputs(file);
    return entry.isFile() && !(file in INPUTS) ? [file] : [];
  });
}

type Step = readonly [command: string, exitCode: number, output?: RegExp, env?: object];

/**
 * Runs commands in a new process, which knows no secret yet. Only a changed shell may be reported as
 * a change.
 */
async function runSteps(steps: readonly Step[], shell?: object): Promise<void> {
  await cli.restart();
  for (const [command, exitCode, expected = /^/, changed = shell] of steps) {
    const env = { ...SHELL, GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md', ...changed };
    const { code, stdout, stderr } = await cli.run(shop, command, { env });
    const output = stdout + stderr;
    expect(code, command + output).toBe(exitCode);
    expect(output, command).toMatch(expected);
    expect(output, command).not.toMatch(MARK);
    if (changed === undefined) expect(output, command).not.toMatch(/edited|CHANGED|The secret/);
  }
  expect(listOutputs().filter((file) => MARK.test(readOutput(file)))).toEqual([]);
}

it('masks the secrets of files, calls, the shell, a module and Compose, and the saved runs replay', async () => {
  const outputs = '--junit junit.xml --jsonl events.jsonl --state state.jsonl --json';
  await runSteps([
    [`fuzz --seeds @seeds.txt --workers 1 ${outputs}`, 1, new RegExp(`"seed": ?"${COMMIT}"`)],
  ]);
  await runSteps([
    [
      'replay last-failed -v',
      1,
      /cannot sign with \*{3} for\s+http:\/\/chat\/rooms\/\*{3}\?key=\*{3}/,
    ],
    ['report last-failed -o report.html', 0],
    ['corpus add last-failed', 0],
    ['export last-failed --format jsonl -o trace.jsonl', 0],
    ['export last-failed --format markdown', 0],
  ]);
  for (const name of ['junit.xml', 'state.jsonl', 'report.html', 'trace.jsonl'])
    expect(readOutput(name)).toContain('/rooms/***');
  expect(readOutput('trace.jsonl')).toContain('starting without postgres');
  // The run has generated the session.
  expect(readOutput('trace.jsonl')).toMatch(/sid=[\da-f-]{36}/);

  const changes = /^(?!.*CI_COMMIT)(?=.*RENAMED_TOKEN is different)(?=.*PASSED_TOKEN is missing)/s;
  await runSteps([['replay last-failed', 3, changes]], {
    RENAMED_TOKEN: 'zqxw-other',
    PASSED_TOKEN: undefined,
    CI_COMMIT: undefined,
  });

  // The bug may only be gone because the secret is another one.
  shop.write('server.cjs', SERVER.replace('throw new Error', 'console.log'));
  onTestFinished(() => void shop.write('server.cjs', SERVER));
  await runSteps([['corpus verify --effort 1', 2, /lack a secret.*RENAMED_TOKEN/s]], {
    RENAMED_TOKEN: 'zqxw-other',
  });
});

it('copies a services file with references to its secrets', async () => {
  rmSync(shop.path('corpus'), { recursive: true, force: true });
  const env = { NEW_TOKEN: 'zqxw-set' };
  await runSteps([
    [
      'fuzz shop.yaml --seeds 1 --workers 0 --no-shrink --set services.api.env.NEW_TOKEN=zqxw-set',
      1,
      /NEW_TOKEN=<secret:/,
    ],
    ['corpus add last-failed', 0, /^(?![^]*(CHANGED|The secret))/, env],
  ]);
  await runSteps([
    ['replay last-failed', 64, /the secret NEW_TOKEN is missing.*set NEW_TOKEN/s],
    ['corpus verify', 1, /still failing(?![^]*The secret)/, env],
  ]);
});

it("masks secrets in a test runner's output", () => {
  const { code, stdout, stderr } = shop.shell(`'${process.execPath}' rooms.test.mjs`, {
    env: SHELL,
  });
  expect(code).toBe(1);
  expect(stdout).toContain('cannot sign with ***');
  expect(stdout + stderr).not.toMatch(MARK);
});
