import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { CachedPackageRuns } from '../../../src/services/campaign/cached-package-runs.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { RunOptions } from '../../../src/scenario/run/run-options.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';
import { PackageCache } from '../../../src/services/lifecycle/package-cache.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { define } from '../lifecycle/support.ts';
import { sendAll } from '../define/service-runs.ts';
import { listSeeds } from '../../support/seeds.ts';

/** A package with the typical load-time side effects: globals, a listener and a random number. */
const TIDY = `
  globalThis.loads = (globalThis.loads ?? 0) + 1;
  globalThis.tidy = () => 'tidied';
  process.on('SIGTERM', () => process.exit(0));
  exports.token = Math.random();
  exports.loads = () => globalThis.loads;`;
/** A package that keeps state in an object, where it outlives a run. */
const COUNTER = `const state = { served: 0 }; exports.next = () => (state.served += 1);`;
/** A package that draws random numbers in batches, as ID generators do. */
const BATCHES = `
let left = 0, calls = 0;
const text = \`
var missing = 0;
missing += 1\`;
export function id() {
  if (left-- === 0) for (; left < 4; left += 1) Math.random();
  return ++calls;
}`;
/** A package whose variables must not be reset, because it defines a property only once. */
const ONCE = `let isDefined = false;
exports.get = () => {
  if (!isDefined) Object.defineProperty(exports, 'value', { value: {} });
  isDefined = true;
  return exports.value;
};`;

const server = (answer: string): string => `
  const { createServer } = require('node:http');
  process.env.STARTS = (process.env.STARTS ?? '') + 'x';
  const mine = globalThis.mine ??= process.env.STARTS;
  setInterval(() => {}, 700);
  createServer((request, response) => response.end(JSON.stringify(${answer}))).listen(3000);`;

let folder: string;
const files = {
  'node_modules/tidy/index.js': TIDY,
  'node_modules/counter/index.js': COUNTER,
  'node_modules/batches/package.json': '{ "type": "module" }',
  'node_modules/batches/index.js': BATCHES,
  'node_modules/framework/index.js': `exports.own = require('batches').id();`,
  'node_modules/once/index.js': ONCE,
  'node_modules/polyfill/index.js': `Promise = class Mine extends Promise {}; delete global.URL;`,
  'replacing.js': `require('polyfill');${server('[Promise.name, typeof URL]')}`,
  'batches.js': `import('batches').then(async ({ id }) => {
    id();
    const { own } = await import('framework');${server('[own, id(), Math.random()]')}});`,
  'once.js': `const { get } = require('once');${server('get()')}`,
  'fetching.js': `const { createServer } = require('node:http');
    const inner = createServer((request, response) => response.end('1')).listen(4000, '127.0.0.1');
    fetch('http://127.0.0.1:4000').then((response) => response.text());${server('1').replace(/const \{ create.*/, '')}`,
  'tidy.js': `const tidy = require('tidy');${server(
    `[mine, tidy.loads(), typeof globalThis.tidy, process.listenerCount('SIGTERM'), Math.random()]`,
  )}`,
  'opening.js': `const fd = require('node:fs').openSync('/tmp', 'r');${server('fd')}`,
  'counter.js': `const { next } = require('counter');${server('next()')}`,
  'registering.js': `if (require('counter').next() > 1) throw Error('registered twice');${server('1')}`,
  'patching.js': `JSON.starts = (JSON.starts ?? 0) + 1;${server('JSON.starts')}`,
  'subscribing.js': `
    const channel = require('node:diagnostics_channel').channel('starts');
    const heard = [];
    channel.subscribe((list) => list.push(1));
    channel.publish(heard);${server('heard.length')}`,
};

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-kept-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
});

afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Each of two clients sends three requests. A kill restarts the service during the run. */
async function scenarioWith(entry: string): Promise<Scenario> {
  const own = simulation({
    name: `kept-${entry}`,
    services: { web: { entry: join(folder, `${entry}.js`) } },
    clients: 2,
    async client({ http, record, wait }) {
      for (let asked = 0; asked < 3; asked += 1) {
        await wait('400ms');
        const reading = record('read', 'answer');
        try {
          reading.ok((await http.get('web', '/')).body);
        } catch {
          reading.fail();
        }
      }
    },
    faults: { profile: 'default', until: '1s' },
    duration: '2s',
  });
  await waitForServices();
  const { name } = own.protocol;
  return compileScenario(JSON.stringify(own.scenario), `${name}.yaml`, {
    [name]: own.protocol,
  });
}

/** Two comparisons with a fresh run can fail within six runs, which ends the reuse. */
const seeds = listSeeds(6).map(String);

/** Runs a scenario the way that a fuzz run does. */
function search(
  runs: CachedPackageRuns,
  scenario: Scenario,
  options: RunOptions,
): Promise<RunResult> {
  return onNextMacrotask(() => {
    const steps = runs.run(scenario, options, () => false);
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
    }
  });
}

test.each(['counter'])(
  'pooled runs equal runs with fresh processes, even if a package keeps state: %s',
  async (entry) => {
    const scenario = await scenarioWith(entry);
    const runs = new CachedPackageRuns();
    for (const seed of seeds) {
      const found = await search(runs, scenario, { seed });
      const fresh = await onNextMacrotask(() => runScenario(scenario, { seed }));
      expect([seed, found.hash]).toEqual([seed, fresh.hash]);
      expect(found.history.operations()).toEqual(fresh.history.operations());
    }
  },
);

test('a repeated baseline shows that a package keeps state', async () => {
  const scenario = await scenarioWith('counter');
  const runs = new CachedPackageRuns();
  await onNextMacrotask(() => runs.runBaseline(scenario, true));
  for (const seed of seeds.slice(0, 3)) {
    const found = await search(runs, scenario, { seed });
    const fresh = await onNextMacrotask(() => runScenario(scenario, { seed }));
    expect([seed, found.hash]).toEqual([seed, fresh.hash]);
  }
});

test("a set-up that fails on a package's kept state is repeated with fresh processes", async () => {
  const services = { api: { entry: join(folder, 'registering.js'), ready: { port: 3000 } } };
  const client = sendAll('GET /');
  const scenario = compileDocument(await define({ services, client, duration: '1s' }));
  const [runs, withBaseline] = [new CachedPackageRuns(), new CachedPackageRuns()];
  for (const seed of seeds.slice(0, 4))
    expect((await search(runs, scenario, { seed })).failures).toEqual([]);
  await onNextMacrotask(() => withBaseline.runBaseline(scenario, true));
  for (const seed of seeds.slice(0, 3))
    expect((await search(withBaseline, scenario, { seed })).failures).toEqual([]);

  const tests: (() => Promise<void>)[] = [];
  const simTest = createSimTest(
    (_, body) => tests.push(body),
    () => 'failed',
    {},
  );
  simTest('kept', { services, client, seeds: ['1', '2', '3'], freshSeeds: 0 }, async (sim) => {
    await sim.run('1s');
  });
  await expect(tests[0]!()).resolves.toBeUndefined();
});

test.each(['opening', 'replacing'])(
  'a reused process is exact without a comparison: %s',
  async (entry) => {
    const scenario = await scenarioWith(entry);
    const packages = new PackageCache();
    for (const seed of seeds.slice(0, 3)) {
      const fresh = await onNextMacrotask(() => runScenario(scenario, { seed }));
      const pooled = await onNextMacrotask(() =>
        runScenario(scenario, { seed, prepare: packages.prepare }),
      );
      expect([pooled.hash, pooled.failures]).toEqual([fresh.hash, []]);
    }
    expect(packages.isUsed).toBe(true);
  },
);

test('packages stay loaded after the first run, until two comparisons with a fresh run fail', async () => {
  const scenario = await scenarioWith('tidy');
  const packages = new PackageCache();
  const usedIn = (seed: string): Promise<boolean> =>
    onNextMacrotask(() => {
      runScenario(scenario, { seed, prepare: packages.prepare });
      return packages.isUsed;
    });
  expect(await usedIn('1')).toBe(false);
  expect(await usedIn('2')).toBe(true);
  packages.recordComparison(true);
  expect(await usedIn('3')).toBe(true);
  packages.recordComparison(false);
  expect(await usedIn('4')).toBe(false);
  expect(await usedIn('5')).toBe(true);
  packages.recordComparison(false);
  expect([await usedIn('6'), await usedIn('7')]).toEqual([false, false]);
});

test('a trusted cache is still compared with a fresh run from time to time', async () => {
  const scenario = await scenarioWith('tidy');
  const packages = new PackageCache();
  packages.recordFaultFreeComparison(true);
  const due = [];
  for (let run = 1; run <= 32; run += 1) {
    const options = { seed: '1', untilEvent: 3, prepare: packages.prepare };
    await onNextMacrotask(() => runScenario(scenario, options));
    if (packages.needsComparison) due.push(run);
  }
  expect(due).toEqual([32]);
});

test('a process that many runs have not needed is discarded', async () => {
  const [rare, usual] = [await scenarioWith('tidy'), await scenarioWith('opening')];
  const packages = new PackageCache();
  const options = { seed: '1', untilEvent: 3, prepare: packages.prepare };
  const isReusedAfter = async (otherRuns: number): Promise<boolean> => {
    for (const scenario of [rare, ...Array(otherRuns).fill(usual), rare])
      await onNextMacrotask(() => runScenario(scenario, options));
    return packages.isUsed;
  };
  expect([await isReusedAfter(8), await isReusedAfter(9)]).toEqual([true, false]);
});

test.each(['patching', 'subscribing'])(
  'a process is not reused if its state would leak into the next run: %s',
  async (entry) => {
    const scenario = await scenarioWith(entry);
    const { prepare } = new PackageCache();
    const run = (): Promise<RunResult> =>
      onNextMacrotask(() => runScenario(scenario, { seed: '1', prepare }));
    const first = await run();
    expect((await run()).history.operations()).toEqual(first.history.operations());
    expect(JSON.stringify(first.history.operations())).toContain('"ok"');
  },
);
