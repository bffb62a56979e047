// Compares `splitbrain fuzz` with real Node.js on examples/shop, in CPU time of all processes.
//
//   npm run bench -- speed [--seeds 20] [--splitbrain CHECKOUT]
//
// It needs Linux, Debian's PostgreSQL and `npm run setup`.

import { execFileSync, spawn } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { readCpuSeconds, readMemoryMib } from '../runner/cpu-time.mjs';
import { measureRealShop } from './real-shop.mjs';

const ROOT = join(import.meta.dirname, '../..');
const EARLY_SEEDS = 30;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '20' },
    splitbrain: { type: 'string', default: ROOT },
  },
});

/** Copies the shop with both of the guide's fixes, so that every seed passes. */
function createProject(cwd) {
  fs.cpSync(join(ROOT, 'examples/shop'), cwd, { recursive: true });
  for (const name of ['crash', 'double-charge'])
    execFileSync('patch', ['-p0', '-i', `guide/${name}.patch`], { cwd });
  fs.copyFileSync(join(cwd, 'guide/splitbrain.sim.js'), join(cwd, 'splitbrain.sim.js'));
  const modules = join(cwd, 'node_modules');
  fs.mkdirSync(modules);
  for (const name of ['express', 'pg'])
    fs.symlinkSync(join(ROOT, 'test/packages/node_modules', name), join(modules, name));
  fs.symlinkSync(resolve(values.splitbrain), join(modules, 'splitbrain'));
}

/** Runs a campaign, and returns samples of its finished seeds, CPU time and memory. */
async function sampleCampaign(cwd, seeds) {
  const events = join(cwd, `events-${seeds}.jsonl`);
  const flags = ['--seeds', seeds, '--workers', '1', '--progress', 'none', '--jsonl', events];
  const child = spawn(
    process.execPath,
    ['node_modules/splitbrain/bin/splitbrain.js', 'fuzz', ...flags],
    // A new home has no caches.
    { cwd, env: { PATH: process.env.PATH, HOME: cwd }, stdio: ['ignore', 'ignore', 'inherit'] },
  );
  const samples = [];
  while (child.exitCode === null && child.signalCode === null) {
    const text = fs.existsSync(events) ? fs.readFileSync(events, 'utf8') : '';
    const done = Number([...text.matchAll(/"seeds":(\d+)/g)].at(-1)?.[1] ?? 0);
    samples.push({ done, cpu: readCpuSeconds(child.pid), memory: readMemoryMib(child.pid) });
    await sleep(100);
  }
  if (child.exitCode !== 0) throw new Error(`fuzz exited with code ${child.exitCode}`);
  return samples;
}

const findPeak = (samples, key) => Math.max(...samples.map((sample) => sample[key]));
const findFirstResult = (samples) => samples.find(({ done }) => done > 0).cpu;
const print = (label, value, ratio = null) =>
  console.log(label.padEnd(48), value.toFixed(1).padStart(7), ratio?.toFixed(2).padStart(7) ?? '');

const scratch = fs.mkdtempSync(join(tmpdir(), 'splitbrain-speed-'));
try {
  fs.chmodSync(scratch, 0o755);
  const project = join(scratch, 'shop');
  createProject(project);
  const { setup, episode } = await measureRealShop(project, scratch);
  const cold = await sampleCampaign(project, values.seeds);
  const warm = await sampleCampaign(project, '3');
  console.log(`Node.js ${process.versions.node}`.padEnd(48), '  CPU s', '  ratio');
  print('real set-up: initdb and migration', setup);
  print('real episode: start, orders, idle for 60 s', episode);
  for (const [name, samples] of Object.entries({ cold, warm })) {
    const first = findFirstResult(samples);
    print(`first result, ${name} / real set-up and episode`, first, first / (setup + episode));
  }
  const total = findPeak(cold, 'cpu');
  print(`${values.seeds} seeds / real episode`, total, total / episode);
  if (Number(values.seeds) > EARLY_SEEDS) {
    const earlySamples = cold.filter(({ done }) => done <= EARLY_SEEDS);
    const [early, peak] = [earlySamples, cold].map((samples) => findPeak(samples, 'memory'));
    print(`peak memory in MiB / peak after ${EARLY_SEEDS} seeds`, peak, peak / early);
  }
} finally {
  fs.rmSync(scratch, { recursive: true, force: true });
}
