import { symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { ServiceActivity } from '../../../../src/services/activity/service-activity.ts';
import { compileDocument } from '../../../../src/search/documents/document.ts';
import { getOutcome } from '../../../../src/scenario/run/run-result.ts';
import { runScenarioAsync } from '../../../../src/scenario/runner/run.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../../src/services/define/define-simulation.ts';
import type { Service } from '../../../../src/services/project/service.ts';
import { waitForServices } from '../../../../src/services/lifecycle/service-runtime.ts';
import { createProject } from './project.ts';

const cwd = createProject({
  'package.json': {
    scripts: { start: 'node --env-file=.env --import ./preload.mjs -r ./first.js show.js' },
  },
  '.env': 'GREETING=hello',
  'first.js': 'globalThis.order = ["first"];',
  'preload.mjs': 'await null; globalThis.order.push("second");',
  'show.js': 'console.log(globalThis.order.join(), process.env.GREETING, require.main === module);',
  'exit.js': 'console.log(process.argv[2]); process.exit(Number(process.argv[3] ?? 0));',
  'throw.js': 'throw new Error("broken");',
  'leave.js':
    'globalThis.left = 1; fs = require("fs"); fs.writeFileSync("/data/x/file", "kept");' +
    'setTimeout(() => console.log("stale"), 5); require("net").createServer().listen(80, () => process.exit());',
  'find.js':
    'console.log(globalThis.left, require("fs").readFileSync("/data/x/file", "utf8"));' +
    'require("net").createServer().listen(80);',
  'serve.js':
    'setTimeout(() => require("net").createServer().listen(80, () => console.log("up")), 500);' +
    'process.on("SIGTERM", () => process.exit());',
  'node_modules/dual/package.json': { exports: { dev: './dev.js', default: './main.js' } },
  'node_modules/dual/dev.js': 'console.log("dev");',
  'node_modules/dual/main.js': 'console.log("main");',
  'dual.js': 'require("dual");',
  'dual.mjs': 'import "dual";',
  'imported.mjs': 'console.log("imported", import.meta.main);',
  'main.mjs': `import './imported.mjs';
    import { fork } from 'node:child_process';
    import { once } from 'node:events';
    import { isMainThread, Worker } from 'node:worker_threads';
    console.log('entry', import.meta.main);
    if (isMainThread && process.send === undefined) {
      await once(new Worker(import.meta.filename), 'exit');
      fork(import.meta.filename);
    }`,
  'main.ts': 'console.log(import.meta.main as boolean);',
  'flags.js': `console.log(process.title, process.execArgv[0], require('dns').getDefaultResultOrder());
    console.log(require('module').getSourceMapsSupport().enabled);
    process.on('warning', () => console.log('warned')).emitWarning('old', 'DeprecationWarning');
    process.kill(process.pid, 'SIGUSR2');
    setTimeout(() => console.log('alive'), 1);`,
  'enum.ts': 'enum Kind { A } console.log(Kind.A);',
  'register.mjs': 'import { register } from "node:module"; register("ts-node/esm");',
  'compiles.js': 'require("child_process").fork("enum.ts", { execArgv: ["--import=tsx"] });',
  'unparsed.mjs': 'await import("data:text/javascript,if (0) f() = 1").catch(() => {});',
});
symlinkSync('main.ts', join(cwd, 'link.ts'));

async function run(api: Service, rest: Omit<SimulationDefinition, 'name'> = {}) {
  const services = { api: { cwd, ...api }, ...rest.services };
  const { scenario, protocol } = simulation({ name: 'test', duration: '2s', ...rest, services });
  await waitForServices();
  const compiled = compileDocument({
    document: scenario,
    file: 'test',
    protocols: { test: protocol },
  });
  const result = (await runScenarioAsync(compiled, { seed: '1', trace: 'full' }, () => true))!;
  const { logs, simulation: engine } = result.world;
  return {
    log: logs.map(({ text }) => text).join(' '),
    exits: ServiceActivity.find(engine)!
      .services.get(0)!
      .exits.map(({ code }) => code),
    exceptions: engine.failures.length,
    outcome: getOutcome(result.properties),
  };
}

test('a start script applies its env file and preloads', async () => {
  expect((await run({ command: 'npm start' })).log).toBe('first,second hello true');
});

test('import.meta.main is true only in the entry of a process, a thread or a forked process', async () => {
  const preload = `--import 'data:text/javascript,console.log(import.meta.main)'`;
  const { log } = await run({ command: `node link.ts; tsx main.ts; node ${preload} main.mjs` });
  expect(log).toBe(`true true false${' imported false entry true'.repeat(3)}`);
});

test('a process sees the effects of its flags', async () => {
  const flags =
    '--dns-result-order=ipv4first --no-deprecation --enable-source-maps --report-on-signal';
  const { log } = await run({ command: `node --title=api ${flags} flags.js` });
  expect(log).toBe('api --title=api ipv4first true alive');
});

test('an enum needs a loader, which the program may register or give to its child', async () => {
  const command = 'node --import ./register.mjs enum.ts; node compiles.js; node enum.ts';
  expect(await run({ command })).toMatchObject({
    log: expect.stringMatching(/^0 0(?! 0)/),
    exceptions: 1,
  });
});

test('syntax that only Node.js can parse makes the run inconclusive, even if the error is caught', async () => {
  expect((await run({ command: 'node unparsed.mjs' })).outcome).toBe('inconclusive');
});

test('an entry file applies NODE_OPTIONS and envFile', async () => {
  const env = { NODE_OPTIONS: '--import ./preload.mjs --require ./first.js' };
  const { log } = await run({ entry: join(cwd, 'show.js'), env, envFile: join(cwd, '.env') });
  expect(log).toBe('first,second hello true');
});

test.each([
  ['node exit.js a && node exit.js b 3 && node exit.js c', 'a b', 3, 0],
  ['node exit.js a 3; node exit.js b', 'a b', 0, 0],
  ['set -e; node exit.js a 3; node exit.js b', 'a', 3, 0],
  ['node exit.js a 3 || { echo b; exit 4; }; echo c', 'a b', 4, 0],
  ['sh -c "exec node exit.js a; echo b"; sleep 1; echo c', 'a c', 0, 0],
  ['if node exit.js a 1; then echo b; else echo c; fi', 'a c', 0, 0],
  ['node throw.js || true', 'Error: broken', 0, 0],
  ['node throw.js || exit 2', '', 2, 1],
  ['node throw.js && echo a', '', 1, 1],
  ['node throw.js; echo a', 'a', 0, 1],
  ['node dual.js && node -C dev dual.js && node -C dev dual.mjs', 'main dev dev', 0, 0],
])('%s', async (command, log, code, exceptions) => {
  expect(await run({ command })).toMatchObject({ log, exits: [code], exceptions });
});

test('steps share the disk, but not globals, timers or ports', async () => {
  const result = await run({ command: 'mkdir -p /data/x && node leave.js && node find.js' });
  expect(result).toMatchObject({ log: 'undefined kept', exits: [], exceptions: 0 });
});

test.each(['kill', 'stop'] as const)('a restart after a %s runs every step again', async (kind) => {
  const faults = [{ kind, target: 'api', at: '700ms', for: '100ms' }] as const;
  const result = await run({ command: 'node exit.js a && node serve.js; echo b' }, { faults });
  expect(result).toMatchObject({ log: 'a up a up', exits: [], exceptions: 0 });
  // No client calls the service.
  expect(result.outcome).toBe('inconclusive');
});

test.each([
  ['wait-for-it db:80 -- echo go', /^up go$/],
  ['until nc -z db 80; do sleep 1; done; echo go', /^db:80 .* up go$/],
  ['wait-for-it -s -t 1 db:81 -- echo go', /^up db:81 (?!.*go$)/],
])('%s', async (command, log) => {
  const services = { db: { entry: join(cwd, 'serve.js') } };
  expect((await run({ command }, { services })).log).toMatch(log);
});
