import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { describe, expect, test } from 'vitest';

import { restartBy, runProject } from '../isolation/run-project.ts';
import { serviceWorld } from '../service-world.ts';

const START = `const { Worker } = require('worker_threads');
  const start = (code, workerData) =>
    new Worker('const { workerData, parentPort } = require("worker_threads");' + code, { eval: true, workerData });
  const cells = new Int32Array(new SharedArrayBuffer(4));`;

test.each(['workers', 'forks', 'cluster'])('%s behave as in Node.js', async (role) => {
  const project = join(import.meta.dirname, '../programs');
  const entry = join(project, 'threads.mjs');
  const { simulation, log } = serviceWorld({ project, services: { api: { entry, argv: [role] } } });
  await simulation.runAsync({ untilUs: 1_000_000 });
  expect(simulation.failures).toEqual([]);
  const real = execFileSync(process.execPath, [entry, role], { encoding: 'utf8' });
  expect(log.map((line) => line.replace(/^\S+ api /, '')).join('\n')).toBe(real.trimEnd());
  expect(simulation.hosts[0]!.status).toBe('down');
});

test('a worker uses the disk and the network, and dies with its process', async () => {
  const run = () =>
    runProject(
      {
        app: `${START} start(\`
          const fs = require('fs');
          setInterval(async () => {
            await fs.promises.appendFile('log', await (await fetch('http://peer')).text());
            console.log(fs.readFileSync('log', 'utf8'));
          }, 400);\`)`,
        peer: `require('http').createServer((_, response) => response.end('x')).listen(80)`,
      },
      { prepare: restartBy('process-kill'), untilMs: 1_700 },
    );
  const first = await run();
  expect(first).toMatchObject({ lines: ['app x', 'app xx'], crashes: [], rejected: [] });
  expect((await run()).hash).toBe(first.hash);
});

test('a terminated worker releases its port, and its uncaught error crashes the process', async () => {
  const { lines, crashes } = await runProject({
    app: `${START}
      const code = 'require("net").createServer().listen(80, () => parentPort.postMessage(1))';
      const first = start(code).on('message', async () => {
        await first.terminate();
        start(code).on('message', () => [console.log('listening'), start('throw Error("bug")')]);
      });`,
  });
  expect({ lines, crashes }).toEqual({ lines: ['app listening'], crashes: ['bug'] });
});

describe('an exit listener that waits for a worker, as a log transport does', () => {
  const transport = `${START}
    start(\`(async () => {
      await require('fs').promises.writeFile('log', 'flushed');
      await Atomics.waitAsync(workerData, 0, 0).value;
      console.log(await require('fs').promises.readFile('log', 'utf8'));
      Atomics.store(workerData, 0, 2);
      Atomics.notify(workerData, 0);
    })(); setInterval(() => {}, 1e6);\`, cells).unref();
    process.on('exit', () => {
      Atomics.store(cells, 0, 1);
      Atomics.notify(cells, 0);
      if (Atomics.wait(cells, 0, 1, 1000) === 'timed-out') throw new Error('too slow');
    });
    process.on('exit', (code) => require('fs').writeFileSync('code', String(code)));`;

  test.each([
    ['an empty event loop', ''],
    ['process.exit', 'setTimeout(() => process.exit(1), 10)'],
    ['process.exit before the worker has started', 'Promise.resolve().then(() => process.exit(1))'],
    [
      'process.exit in a promise job that catches the exit',
      `setTimeout(async () => {
        await 1;
        try { process.exit(1); } catch {}
        require('fs').writeFileSync('log', 'written after the exit');
      }, 10)`,
    ],
  ])('is served after %s', async (_, ending) => {
    const { lines, crashes, rejected } = await runProject({ app: transport + ending });
    expect({ lines, crashes, rejected }).toEqual({
      lines: ['app flushed'],
      crashes: [],
      rejected: [],
    });
  });
});

test.each([
  ['in a worker', `start('Atomics.wait(workerData, 0, 0)', cells)`],
  ['polls shared', `start('workerData[0] = 1', cells); while (Atomics.load(cells, 0) === 0);`],
  [
    'awaits a promise',
    `start('Promise.resolve().then(() => Atomics.notify(workerData, 0))', cells);
     Promise.resolve().then(() => Atomics.wait(cells, 0, 0));`,
  ],
])('a wait that would never end is rejected: %s', async (feature, code) => {
  const { rejected } = await runProject({ app: START + code });
  expect(rejected).toEqual([expect.stringContaining(feature)]);
});

test('a lock excludes only the threads of its process, and ends with it', async () => {
  const source = `require('worker_threads').locks.request('leader', () => {
      console.log('leads');
      return new Promise(() => setInterval(() => {}, 1000));
    });`;
  const { lines } = await runProject(
    { a: source, b: source },
    { prepare: restartBy('process-kill') },
  );
  expect(lines).toEqual(['a leads', 'b leads', 'a leads']);
});

test.each([
  ['AbortSignal', `require('util').transferableAbortController().signal`],
  ['Server', `require('net').createServer().listen(80)`],
])('the transfer of an object of the class %s is rejected', async (name, code) => {
  const { rejected } = await runProject({
    app: `const x = ${code}; structuredClone(x, { transfer: [x] });`,
  });
  expect(rejected).toEqual([`the transfer of ${name} objects`]);
});

test('cluster workers share a port, and a crash is reported although the worker is replaced', async () => {
  const { lines, crashes } = await runProject({
    app: `const cluster = require('cluster');
      if (cluster.isPrimary) {
        cluster.on('exit', () => cluster.fork()).fork();
        cluster.fork();
      } else {
        require('http').createServer((_, response) => response.end(String(cluster.worker.id))).listen(80);
        if (cluster.worker.id === 1) setTimeout(() => { throw new Error('bug'); }, 10);
      }`,
    peer: `setTimeout(async () => {
      const ids = await Promise.all([1, 2, 3, 4].map(async () => (await fetch('http://app')).text()));
      console.log([...new Set(ids)].sort().join());
    }, 100);`,
  });
  expect(crashes).toEqual(['bug']);
  expect(lines).toContain('peer 2,3');
});
