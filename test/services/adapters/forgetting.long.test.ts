// A search takes shortcuts, but a restart must forget as much there as it does in a replay.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, expect, test } from 'vitest';

import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { PackageCache } from '../../../src/services/lifecycle/package-cache.ts';
import { runInSteps } from '../../../src/scenario/index.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { AdapterRuns } from '../../../src/services/adapters/adapter-runs.ts';
import {
  DEFAULT_PLAN,
  SeedRunner,
  type RunReport,
} from '../../../src/search/campaign/seed-runner.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { listFailed } from './run-adapter.ts';

const project = mkdtempSync(join(tmpdir(), 'forgetting-'));
mkdirSync(join(project, 'node_modules/keeper'), { recursive: true });
writeFileSync(join(project, 'node_modules/keeper/index.js'), 'exports.kept = {};');
cpSync(new URL('programs/hidden-log.mjs', import.meta.url), join(project, 'hidden-log.mjs'));
afterAll(() => {
  rmSync(project, { recursive: true });
});

const KILL: SimulationDefinition['faults'] = [
  { at: '200ms', kind: 'kill', target: 'servers', for: '20ms' },
];

async function define(file: string, PLACE: string, faults = KILL) {
  const { scenario, protocol } = simulation({
    name: 'test',
    adapter: { contract: 'log', entry: join(project, file), timeout: '50ms', env: { PLACE } },
    duration: '300ms',
    network: { fifo: true },
    faults,
  });
  await waitForServices();
  return { document: scenario, file: 'test', protocols: { test: protocol } };
}

/** A run cannot drain the promise jobs of a process from inside another promise job. */
function finish<Result>(steps: Generator<unknown, Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      try {
        let step = steps.next();
        while (step.done !== true) step = steps.next();
        resolve(step.value);
      } catch (error) {
        reject(error);
      }
    });
  });
}

/** Runs two seeds as a search does before it confirms anything, and compares them with replays. */
async function search(file: string, place: string, faults = KILL): Promise<string[][]> {
  const scenario = compileDocument(await define(file, place, faults));
  const runs = new AdapterRuns();
  const failed = [];
  for (const seed of ['1', '2']) {
    const found = await finish(runs.run(scenario, { seed }, () => false));
    expect(found.hash).toBe((await finish(runInSteps(scenario, { seed }))).hash);
    failed.push(listFailed(found));
  }
  return failed;
}

/** Runs a seed as `fuzz` does in CI. */
async function verify(file: string, place: string): Promise<RunReport> {
  const plan = { ...DEFAULT_PLAN, verifyPercent: 100 };
  return finish(new SeedRunner(await define(file, place), plan).runStepwise('1'));
}

/** Writes the correct adapter, with `code` at the start of each `propose`. */
function writeVariant(file: string, code: string): string {
  writeFileSync(
    join(project, file),
    `import { server as start } from './hidden-log.mjs';
    export function server(context) {
      const log = start(context);
      return { ...log, propose(command) { ${code}; return log.propose(command); } };
    }`,
  );
  return file;
}

test('a log on the disk survives a restart', async () => {
  expect(await search('hidden-log.mjs', 'disk')).toEqual([[], []]);
});

test.each(['closure', 'package', 'node:events', 'prototype, under a symbol'])(
  'a log is lost at a restart, and reaches no other node or seed: %s',
  async (place) => {
    for (const failed of await search('hidden-log.mjs', place)) {
      expect(failed).toContain('durability');
      expect(failed).not.toContain('no-exceptions');
    }
    expect([Map.prototype, globalThis].filter((owner) => 'logs' in owner)).toEqual([]);
  },
);

test('a change after the last start voids the run', async () => {
  const code = `if (Map.prototype.owner ??= context.name, Map.prototype.owner !== context.name) throw new TypeError('leak')`;
  expect(await search(writeVariant('late.mjs', code), 'disk', [])).toEqual([[], []]);
});

test.each(['package'])('the package cache keeps no state on %s', async (place) => {
  const scenario = compileDocument(await define('hidden-log.mjs', place));
  const { prepare } = new PackageCache();
  const hash = async () => (await finish(runInSteps(scenario, { seed: '1', prepare }))).hash;
  expect(await hash()).toBe(await hash());
});

test('a failure is reported with its seed, and not as non-determinism', async () => {
  const report = await verify('hidden-log.mjs', 'class');
  expect(report).toMatchObject({ outcome: 'failed', verified: true, divergence: null });
});

test('a failure that only a brief change of a built-in object causes is not reported', async () => {
  writeFileSync(
    join(project, 'brief.mjs'),
    `import { server as start } from './hidden-log.mjs';
    export function server(context) {
      const [set, check, unset] = [
        () => (Map.prototype.busy = true),
        () => { if (new Map().busy) throw new Error('leak'); },
        () => delete Map.prototype.busy,
      ];
      if (context.name === 'n1') setTimeout(set, 100), setTimeout(unset, 120);
      else setTimeout(check, 110);
      return start(context);
    }`,
  );
  const scenario = compileDocument(await define('brief.mjs', 'disk', []));
  const run = async (matters: boolean) =>
    listFailed(await finish(new AdapterRuns().run(scenario, { seed: '1' }, () => matters)));
  expect(await run(false)).toContain('no-exceptions');
  expect(await run(true)).toEqual([]);
});

test('the repetition of a passing seed detects non-determinism', async () => {
  // No scan covers the properties of a built-in getter, so this counter survives the run.
  const code = `const { get } = Object.getOwnPropertyDescriptor(Map.prototype, 'size');
    get.calls = (get.calls ?? 0) + 1;
    if (get.calls === 1) setTimeout(() => {}, 1)`;
  try {
    const report = await verify(writeVariant('counting.mjs', code), 'disk');
    expect(report).toMatchObject({ outcome: 'passed', divergence: expect.any(String) });
  } finally {
    Reflect.deleteProperty(Object.getOwnPropertyDescriptor(Map.prototype, 'size')!.get!, 'calls');
  }
});
