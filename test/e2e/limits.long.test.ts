import { mkdirSync, readFileSync } from 'node:fs';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { matchMessage } from '../message.ts';
import { requireBuild, withoutThreads, Workshop } from './cli.ts';

const workshop = new Workshop(withoutThreads);
const scenario = (entry: string): string =>
  `name: ${entry}\nservices:\n  api: { entry: ./${entry}.cjs }\nduration: 1s\n`;

beforeAll(() => {
  requireBuild();
  mkdirSync(workshop.path('node_modules/metrics'), { recursive: true });
  workshop.write(
    'node_modules/metrics/index.js',
    "try { require('dgram').createSocket('udp4'); } catch {}",
  );
  workshop.write('probe.cjs', "require('metrics'); setInterval(() => {}, 1e5);");
  workshop.write('probe.YAML', scenario('probe'));
  workshop.write(
    'sometimes.cjs',
    "require('./probe.cjs'); if (Math.random() < 0.5) require('vm').measureMemory();",
  );
  workshop.write('sometimes.yaml', scenario('sometimes'));
});
afterAll(() => {
  workshop.remove();
});

test('a package that tests for a feature and falls back passes with a note, from a .YAML file', async () => {
  const { code, stdout } = await workshop.cli(['run', 'probe.YAML']);
  expect(stdout.replaceAll(/\s+/g, ' ')).toEqual(
    matchMessage('api', 'dgram.createSocket', 'probe.cjs:1', 'metrics'),
  );
  expect(code).toBe(0);
});

test('a campaign in which some seeds reach a limit exits with 2, and every output names it', async () => {
  const fuzz = await workshop.cli([
    'fuzz',
    'sometimes.yaml',
    '--seeds',
    '8',
    '--workers',
    '1',
    '--json',
  ]);
  const result = JSON.parse(fuzz.stdout) as { passed: number; inconclusive: number };
  expect(fuzz.code).toBe(2);
  expect(result.passed).toBeGreaterThan(0);
  expect(result).toMatchObject({
    failed: 0,
    unsupported: [{ feature: 'vm.measureMemory', runs: result.inconclusive }],
    notes: [{ kind: 'unsupported-call', runs: 8 }],
  });

  workshop.write('fuzz.json', fuzz.stdout);
  const merged = await workshop.fresh(['merge', 'fuzz.json', '--junit', 'junit.xml']);
  expect(merged.code).toBe(2);
  for (const text of [merged.stdout, readFileSync(workshop.path('junit.xml'), 'utf8')]) {
    expect(text).toContain('vm.measureMemory');
    expect(text).toContain('Note: api uses dgram.createSocket');
  }
});

test('a pinned failure is not reported as fixed when its run stops at a limit', async () => {
  workshop.write('pinned.yaml', scenario('pinned'));
  workshop.write('pinned.cjs', "setTimeout(() => { throw new Error('bug'); }, 100);");
  expect((await workshop.cli(['corpus', 'add', 'pinned.yaml', '--expect', 'holds'])).code).toBe(0);
  workshop.write('pinned.cjs', "require('vm').measureMemory();");
  const { code, stdout } = await workshop.fresh(['corpus', 'verify']);
  expect(stdout).toEqual(matchMessage('api', 'vm.measureMemory'));
  expect(code).toBe(2);
});

test.each([
  ['show showcase --why violation --node n1', matchMessage('--node', '--why')],
  ['replay showcase --step --json', matchMessage('--json', '--step')],
  ['fuzz showcase --no-state --resume', matchMessage('--resume', '--no-state')],
  ['list --bugs --presets', matchMessage('--presets', '--bugs')],
  ['export showcase --format edn --table faults', matchMessage('--table', '--format')],
])('a flag that would be ignored is rejected: %s', async (line, message) => {
  const { code, stderr } = await workshop.cli(line.split(' '));
  expect(stderr).toEqual(message);
  expect(code).toBe(64);
});
