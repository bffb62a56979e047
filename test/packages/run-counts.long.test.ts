import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

import { BIN, requireBuild } from '../e2e/cli.ts';

const SHOP = join(import.meta.dirname, '../../examples/shop');
const COUNTER = `
let runs = 0;
process.on('exit', () => console.error('simulated runs:', runs));
`;

/** Copies the shop with these fixes. Its `setup` hook counts every run, whatever its purpose. */
function copyShop(...patches: string[]): string {
  requireBuild();
  // In this folder, the shop finds express and pg without an installation.
  const parent = join(import.meta.dirname, '.cache');
  mkdirSync(parent, { recursive: true });
  const cwd = mkdtempSync(join(parent, 'shop-'));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  cpSync(SHOP, cwd, { recursive: true });
  for (const name of patches) execFileSync('patch', ['-p0', '-i', `guide/${name}.patch`], { cwd });
  const text = readFileSync(join(cwd, 'guide/splitbrain.sim.js'), 'utf8');
  // An experiment takes several runs by design.
  const counting = text
    .replace(/^ *checks: .*\n/m, '')
    .replace('async setup({ http }) {', '$& runs += 1;');
  writeFileSync(join(cwd, 'splitbrain.sim.js'), counting + COUNTER);
  return cwd;
}

function runCli(cwd: string, command: string, CI = '') {
  const { stdout, stderr } = spawnSync(process.execPath, [BIN, ...command.split(' ')], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1', CI },
  });
  return { stdout, runs: Number(/simulated runs: (\d+)/.exec(stderr)?.[1]) };
}

it('takes one run for each passing seed, plus three that all seeds share', () => {
  const cwd = copyShop('crash', 'double-charge');
  // With fewer seeds, one of the shared runs does not occur.
  const { stdout, runs } = runCli(cwd, 'fuzz --seeds 20 --workers 0');
  expect(stdout).toContain('20 passed, 0 failed');
  // The baseline, its repeat with reused processes, and the run for `works-without-faults`.
  expect(runs).toBe(20 + 3);
}, 300_000);

it('takes two runs for each seed with CI=true, plus the baseline', () => {
  const cwd = copyShop('crash', 'double-charge');
  const { stdout, runs } = runCli(cwd, 'fuzz --seeds 2 --workers 0', 'true');
  expect(stdout).toContain('2 passed, 0 failed');
  expect(runs).toBe(5);
}, 300_000);

it('confirms each failing seed with one run, and saves a failure without another', () => {
  const cwd = copyShop('crash');
  const { stdout, runs } = runCli(cwd, 'fuzz --seeds 8 --workers 0 --no-shrink');
  const failed = Number(/ passed, (\d+) failed/.exec(stdout)![1]);
  expect(failed).toBeGreaterThan(0);
  expect(runs).toBe(2 + 8 + failed);

  const readSaved = (): string[] => {
    const folder = readFileSync(join(cwd, '.splitbrain/runs/last-failed'), 'utf8').trim();
    const read = (file: string): string => readFileSync(join(cwd, folder, file), 'utf8');
    const { run, ...record } = JSON.parse(read('run.json'));
    return [folder, record, run.properties, read('schedule.json'), read('history.jsonl')];
  };
  const saved = readSaved();
  rmSync(join(cwd, '.splitbrain/runs'), { recursive: true });
  runCli(cwd, `run --seed ${/last-failed is now shop seed (\S+)/.exec(stdout)![1]}`);
  expect(saved).toEqual(readSaved());
}, 300_000);
