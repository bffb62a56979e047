import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, describe, expect, test } from 'vitest';
import { matchMessage } from '../../message.ts';

const CLI = join(import.meta.dirname, '../../../bin/splitbrain.js');
const FUTURE_NODE = join(import.meta.dirname, 'programs/future-node.cjs');
const BINDINGS_CHECK = join(import.meta.dirname, '../../../tools/test/bindings.mjs');
const RUN = ['run', 'case.yaml', '--no-files'];

const project = mkdtempSync(join(tmpdir(), 'splitbrain-releases-'));
writeFileSync(
  join(project, 'case.yaml'),
  'name: case\nservices:\n  app: { entry: ./app.cjs }\nduration: 1s\nliveness: none\n',
);
afterAll(() => {
  rmSync(project, { recursive: true });
});

function runCli(args: readonly string[], app: string, env: NodeJS.ProcessEnv) {
  writeFileSync(join(project, 'app.cjs'), app);
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, ...args], {
    cwd: project,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1', ...env },
  });
  return { status, stderr, text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
}

const imitate = (patches: Record<string, string>, version = ''): NodeJS.ProcessEnv => ({
  NODE_OPTIONS: `--require ${JSON.stringify(FUTURE_NODE)}`,
  LIBRARY_PATCHES: JSON.stringify(patches),
  FAKE_VERSION: version,
});

const SERVER = "require('node:http').createServer().listen(3000);";

describe('a Node.js internal that splitbrain does not implement', () => {
  const inListen = (code: string) => ({
    net: `Server.prototype.listen = function () { const handle = new TCP(0); ${code} };`,
  });

  test.each([
    ["internalBinding('tcp_wrap').TCP#novel", inListen('handle.novel();')],
    ["require('net')", { net: "const { size } = internalBinding('novel').limits;" }],
  ])('%s makes the run inconclusive, even if the service catches the error', (part, patches) => {
    const app = `try { ${SERVER} } catch {} setInterval(() => {}, 100);`;
    const { status, text } = runCli(RUN, app, imitate(patches));
    expect(text).toEqual(matchMessage(part, process.version));
    expect(status).toBe(2);
  });

  test('is harmless unless it is called, and a new internal file is loaded', () => {
    const patches = {
      'internal/novel': "const { begin } = internalBinding('novel'); exports.run = () => begin();",
      net: "require('internal/novel');",
    };
    // Without a request, the run would be inconclusive.
    const app = `const http = require('node:http');
      http.createServer((_, response) => response.end()).listen(3000);
      http.get('http://localhost:3000', (response) => response.resume());`;
    expect(runCli(RUN, app, imitate(patches)).status).toBe(0);
  });
});

test('the bindings check finds injected gaps, and no other unknown ones on this release', () => {
  const planted = {
    net: "function unused(handle) { internalBinding('novel'); handle.novel(); require('internal/novel'); }",
    fs: 'function unused() { binding.novel(); }',
    'internal/util': "function unused() { require('internal/url').novel(); }",
  };
  const env = { ...process.env, ...imitate(planted) };
  const { status, stdout } = spawnSync(process.execPath, [BINDINGS_CHECK, process.execPath], {
    env,
    encoding: 'utf8',
  });
  expect(stdout.match(/(?<=NEW +)\S.*/g)).toEqual([
    "internalBinding('fs').novel, used by fs",
    "internalBinding('novel'), used by net",
    "internalBinding('tcp_wrap').TCP#novel, used by net",
    "require('internal/novel'), used by net",
    "require('internal/url').novel, used by internal/util",
  ]);
  expect(status).toBe(1);
});

describe('on an untested release', () => {
  const BROKEN = { net: "Server.prototype.listen = () => { throw new RangeError('changed'); };" };
  const BLAME = 'Node.js v99.0.0';

  test.each([
    ['catches the error and exits', `try { ${SERVER} } catch { process.exit(1); }`, BROKEN],
    ['cannot be created', SERVER, { 'internal/timers': "throw new RangeError('changed');" }],
    [
      'has no runtime',
      SERVER,
      { 'internal/per_context/primordials': "throw new RangeError('changed');" },
    ],
  ])('splitbrain is blamed if the service %s and the self-test fails too', (_, app, patches) => {
    const { status, text } = runCli(RUN, app, imitate(patches, 'v99.0.0'));
    expect(text).toEqual(matchMessage(BLAME));
    expect(text).toContain('RangeError: changed');
    expect(text).not.toMatch(/✗/);
    expect(status).toBe(2);
  });

  test('the service is blamed if the self-test passes', () => {
    const { status, text } = runCli(RUN, "throw new Error('own bug');", imitate({}, 'v99.0.0'));
    expect(text).toContain('app failed to start');
    expect(status).toBe(1);
  });

  test('doctor reports the failed self-test', () => {
    const { status, text } = runCli(['doctor'], '', imitate(BROKEN, 'v99.0.0'));
    expect(text).toEqual(matchMessage(BLAME, 'http: RangeError: changed'));
    expect(status).toBe(2);
  });
});

test("the host's Node.js flags change neither the verdict nor the trace", () => {
  const app = `
    const http = require('node:http');
    const seen = [];
    process.on('uncaughtException', (error) => seen.push(error.message));
    process.on('unhandledRejection', (error) => seen.push(error.message));
    require('node:util').deprecate(() => new Buffer(1), 'deprecated')();
    Promise.reject(new Error('rejection'));
    setTimeout(() => process.nextTick(() => { throw new Error('tick'); }), 1);
    http.createServer((request, response) => response.end()).listen(3000);
    const headers = { large: 'x'.repeat(10000) };
    setTimeout(() => http.get('http://localhost:3000', { headers }, (answer) => seen.push(answer.statusCode)), 5);
    setTimeout(() => { if (seen.join() !== 'rejection,tick,200') process.exit(1); }, 100);`;
  const plain = runCli(RUN, app, {});
  expect(plain).toMatchObject({ status: 0, stderr: '' });
  const flags = `--max-http-header-size=8000 --throw-deprecation --pending-deprecation
    --enable-source-maps --unhandled-rejections=strict`;
  expect(runCli(RUN, app, { NODE_OPTIONS: flags.replace(/\s+/g, ' ') })).toEqual(plain);
});

test('loading a simulation module prints no deprecation warning', () => {
  const module = join(import.meta.dirname, '../../../examples/orders.sim.js');
  const env = { NODE_OPTIONS: '--throw-deprecation' };
  expect(runCli(['run', module, '--no-files'], '', env)).toMatchObject({ status: 0, stderr: '' });
});
