import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const shop = new Workshop();
afterAll(() => {
  shop.remove();
});

const ORDERS = `${join(import.meta.dirname, '../../examples/orders.sim.js')}:orders`;
const RAFT = ['showcase', '--set', 'properties.linearizable=holds'];
const FUZZ = ['--workers', '0', '--no-state', '--seeds', '1'];

function countRows(text: string, columns: number): number {
  const lines = text.trimEnd().split('\n');
  return lines.reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / columns)), 0);
}

describe('a failure has its steps and a command in 40 rows', () => {
  it.each([
    ['replay', 'figure8-bug', '--set', 'properties={}'],
    ['fuzz', ...RAFT, ...FUZZ, '--shrink-runs', '1'],
    ['explore', 'default-faults', '--servers', '3', '--bug', 'double-vote'],
  ])('%s %s', async (...args) => {
    const [failure = ''] = (await shop.cli(args)).stdout.split('  last-failed is now');
    expect(countRows(failure, 100)).toBeLessThanOrEqual(40);
    expect(failure).toMatch(/\n +\d+ +\d+\.\d+ s [ *][^]*npx splitbrain/);
  });

  it('run of services', () => {
    const { stdout } = shop.spawned(['run', ORDERS, '--seed', '1.p1']);
    expect(countRows(stdout, 100)).toBeLessThanOrEqual(40);
    expect(stdout).toMatch(/POST \/orders[^]*npx splitbrain[^]*-v shows/);
  });
});

describe('at 80 columns', () => {
  const env = { COLUMNS: '80' };

  it('the protocols fit a screen', async () => {
    // Other tests may have registered protocols in this process.
    const bin = join(import.meta.dirname, '../../bin/splitbrain.js');
    const stdout = execFileSync(process.execPath, [bin, 'list', '--protocols'], {
      env,
      encoding: 'utf8',
    });
    expect(countRows(stdout, 80)).toBeLessThanOrEqual(24);
  });

  it('diff wraps its rows, and names the steps that one run left out', async () => {
    const { stdout } = await shop.cli(['diff', 'showcase', '--without', 'cut'], { env });
    expect(stdout).not.toMatch(/…|.{81}/);
    expect(stdout).toMatch(/never ran w2[^]*r2/);
  });
});
