import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { drawLockTimeline } from '../../src/report/text/lock-picture.ts';
import { formatRun } from '../../src/report/text/run-text.ts';
import { formatListing } from '../../src/report/show/show-lines.ts';
import { formatTimeline } from '../../src/report/text/timeline.ts';
import { recordRun } from '../../src/report/trace/recorded-run.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { matchMessage } from '../message.ts';

const terminal = (width: number) => ({ color: false, ascii: false, width });

function runOf(name: string): RunResult {
  const file = new URL(`../../scenarios/${name}.yaml`, import.meta.url);
  const scenario = compileScenario(readFileSync(file, 'utf8'), `${name}.yaml`, PROTOCOLS);
  return runScenario(scenario, { seed: '1', trace: 'full' });
}

const pause = runOf('redlock/kleppmann-gc-pause');
const everything = (result: RunResult, width: number): string[] => [
  ...formatTimeline(result, terminal(width)),
  ...drawLockTimeline(result, terminal(width)),
  ...formatRun(result, terminal(width), true),
];

describe('run -v on a terminal', () => {
  it.each([80, 140])('fills but never exceeds %d columns', (width) => {
    const longest = Math.max(...everything(pause, width).map((line) => line.length));
    expect(longest).toBeLessThanOrEqual(width);
    expect(longest).toBeGreaterThan(width - 10);
  });

  it('breaks text between words', () => {
    const words = (width: number): string =>
      formatRun(pause, terminal(width), false)
        .join(' ')
        .replaceAll(/\s+/g, ' ')
        .replace(/^.*?As expected, /, '');
    expect(words(60)).toBe(words(140));
  });

  it('prints the violation and its evidence before the properties that passed', () => {
    const lines = formatRun(pause, terminal(80), true);
    const violation = lines.findIndex((line) => /◆ mutual-exclusion/.test(line));
    const held = lines.findIndex((line) => line.includes('✓ token-monotone'));
    expect(violation).toBeGreaterThan(0);
    expect(held).toBeGreaterThan(violation);
  });
});

describe('the timeline of a service under load', () => {
  const load = runOf('load/avalanche-jitter');

  it('folds long sequences of client operations, and shows the first and last ones', () => {
    const lines = [...formatTimeline(load, terminal(80))];
    expect(lines.length).toBeLessThan(100);
    expect(lines.join('\n')).toEqual(matchMessage(/\.\.\. .*[\d,]+.*[\d,]+/));
    expect(lines.filter((line) => line.includes('c1 invokes')).length).toBeGreaterThan(0);
  });

  it('lists each metric once', () => {
    const names = load.figures.map(({ name }) => name);
    expect(names).toEqual([...new Set(names)]);
    expect(names).toContain('refused');
  });
});

describe('show --timeline on a terminal', () => {
  it('wraps between words without truncating, with eight lanes in 80 columns', () => {
    const { scenario } = pause;
    const filter = {
      from: 0,
      to: Infinity,
      nodes: null,
      kinds: null,
      operation: null,
      timeline: true,
    };
    const options = { style: terminal(80), width: 80, whole: false };
    const lines = [...formatListing(recordRun(scenario, { seed: '1' }), filter, options)];
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
    expect(lines.join('\n')).toContain('c1: acquired lock x');
    expect(lines.join('\n')).not.toContain('…');
  });
});
