import { readFileSync, rmSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { Workshop } from '../e2e/cli.ts';
import { installPackage } from '../runners/project.ts';

/** Counts orders in Redis. */
const SERVICE = `
const { createServer } = require('node:http');
const { connect } = require('node:net');
const server = createServer((request, response) => {
  const end = (status) => response.writableEnded || response.writeHead(status).end();
  const socket = connect(6379, 'db').setTimeout(500, () => socket.destroy());
  socket.on('data', () => (end(200), socket.end())).on('close', () => end(503));
  socket.on('error', () => {}).write('INCR orders\\r\\n');
}).listen(process.env.PORT);
process.once('SIGTERM', () => server.close(() => process.exit()));`;

/** Creates a project whose `setup` hook counts every run, whatever its purpose. */
function createShop(invariants = ''): Workshop {
  const workshop = new Workshop();
  onTestFinished(() => {
    workshop.remove();
    delete globalThis.runCounter;
  });
  installPackage(workshop);
  workshop.write('api.cjs', SERVICE);
  workshop.write(
    'splitbrain.sim.mjs',
    `import { simulation } from 'splitbrain';
    import { redis } from 'splitbrain/services';
    const counter = (globalThis.runCounter = { runs: 0 });
    export default simulation({
      name: '${basename(workshop.folder).toLowerCase()}',
      services: {
        db: redis({ persistence: 'none' }),
        api: { entry: 'api.cjs', dependsOn: ['db'], restart: 'always' },
      },
      async setup() {
        counter.runs += 1;
      },
      async client({ http, wait }) {
        for (let order = 0; order < 10; order += 1) {
          await http.post('api', '/orders').catch(() => {});
          await wait('300ms');
        }
      },
      invariants: { ${invariants} },
      faults: 'auto',
      checks: { 'requests-linearizable': false, 'requests-atomic': false },
      duration: '15s',
    });`,
  );
  return workshop;
}

async function runCli(workshop: Workshop, command: string) {
  const { stdout } = await workshop.cli(command.split(' '), { env: { CI: '' } });
  return { stdout, runs: globalThis.runCounter.runs };
}

/** The baseline, its repeat with reused processes, and the run for `works-without-faults`. */
const SHARED_RUNS = 3;

/** Redis has no persistence here, so a crash resets the count. */
const ORDERS_COUNTED = `async counted({ redis, responses }) {
  const accepted = responses('POST /orders').filter(({ ok }) => ok).length;
  if (Number(await redis('db', 'GET', 'orders')) < accepted) throw new Error('an order is lost');
}`;

it('takes one run for each passing seed, plus three that all seeds share', async () => {
  const { stdout, runs } = await runCli(createShop(), 'fuzz --seeds 4 --workers 0');
  expect(stdout).toContain('4 passed, 0 failed');
  expect(runs).toBe(4 + SHARED_RUNS);
});

it('confirms each failing seed with one run, and saves a failure without another', async () => {
  const shop = createShop(ORDERS_COUNTED);
  const { stdout, runs } = await runCli(shop, 'fuzz --seeds 4 --workers 0 --no-shrink');
  const failed = Number(/ passed, (\d+) failed/.exec(stdout)![1]);
  expect(failed).toBeGreaterThan(0);
  expect(runs).toBe(4 + failed + SHARED_RUNS);

  const readSaved = (): string[] => {
    const folder = readFileSync(shop.path('.splitbrain/runs/last-failed'), 'utf8').trim();
    const read = (file: string): string => readFileSync(shop.path(folder, file), 'utf8');
    const { run, ...record } = JSON.parse(read('run.json'));
    return [folder, record, run.properties, read('schedule.json'), read('history.jsonl')];
  };
  const saved = readSaved();
  rmSync(shop.path('.splitbrain/runs'), { recursive: true });
  await runCli(shop, `run --seed ${/last-failed is now \S+ seed (\S+)/.exec(stdout)![1]}`);
  expect(saved).toEqual(readSaved());
});
