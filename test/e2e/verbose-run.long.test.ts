import { afterAll, expect, it } from 'vitest';

import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

// Between them, these have a long headline, claim, fault, JSON value, witness row and lock legend.
it.each([
  'split-brain-double-vote',
  'saga-timeout-late-branch',
  'redlock-defaults',
  'cost-shootout-paxos-commit',
  'causal-answer-before-question',
])('run %s -v fits 100 columns, and prints no raw mark', async (name) => {
  const { code, stdout } = await workshop.cli(['run', name, '-v', '--no-files']);
  expect(code).toBe(0);
  expect(stdout.split('\n').filter((line) => line.length > 100)).toEqual([]);
  expect(stdout).not.toMatch(/ (is|has) \S+ \w+=|undefined/);
});

it('accounts for the difference between operations and requests', async () => {
  const { stdout } = await workshop.cli(['run', 'single-server', '--no-files']);
  const [operations, requests, unfinished] = [
    /(\S+) operations/,
    /served.* of (\S+);/,
    /(\S+) unfinished/,
  ].map((pattern) => Number(pattern.exec(stdout)![1]!.replace(',', '')));
  expect(requests! + unfinished!).toBe(operations);
});
