import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, describe, expect, test } from 'vitest';
import { matchMessage } from '../../message.ts';

const CLI = join(import.meta.dirname, '../../../bin/splitbrain.js');
const FUTURE_NODE = join(import.meta.dirname, 'programs/future-node.cjs');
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
  test.each([["require('net')", { net: "const { size } = internalBinding('novel').limits;" }]])(
    '%s makes the run inconclusive, even if the service catches the error',
    (part, patches) => {
      const app = `try { ${SERVER} } catch {} setInterval(() => {}, 100);`;
      const { status, text } = runCli(RUN, app, imitate(patches));
      expect(text).toEqual(matchMessage(part, process.version));
      expect(status).toBe(2);
    },
  );
});

describe('on an untested release', () => {
  const BLAME = 'Node.js v99.0.0';

  test.each([
    ['cannot be created', SERVER, { 'internal/timers': "throw new RangeError('changed');" }],
  ])('splitbrain is blamed if the service %s and the self-test fails too', (_, app, patches) => {
    const { status, text } = runCli(RUN, app, imitate(patches, 'v99.0.0'));
    expect(text).toEqual(matchMessage(BLAME));
    expect(text).toContain('RangeError: changed');
    expect(text).not.toMatch(/✗/);
    expect(status).toBe(2);
  });

  test('doctor reports the failed self-test', () => {
    const broken = { net: "Server.prototype.listen = () => { throw new RangeError('changed'); };" };
    const { status, text } = runCli(['doctor'], '', imitate(broken, 'v99.0.0'));
    expect(text).toEqual(matchMessage(BLAME, 'http: RangeError: changed'));
    expect(status).toBe(2);
  });

  test('the service is blamed if the self-test passes', () => {
    const { status, text } = runCli(RUN, "throw new Error('own bug');", imitate({}, 'v99.0.0'));
    expect(text).toContain('app failed to start');
    expect(status).toBe(1);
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
