import { expect, it } from 'vitest';

import { runScenario } from '../../src/scenario/runner/run.ts';
import { bundled, listUnexpectedVerdicts } from './bundled.ts';

it('the default faults find the stale read of unchecked leader-local reads within 200 seeds', () => {
  const reckless = bundled('raft/default-faults', (text) =>
    text.replace('readIndex', 'leaderLocal'),
  );
  const found = Array.from({ length: 200 }, (_, index) => String(index + 1)).some((seed) =>
    runScenario(reckless, { seed }).properties.some(
      ({ name, verdict }) => name === 'linearizable' && verdict === 'violated',
    ),
  );
  expect(found).toBe(true);
});

it('every fault kind of the default profile has an effect in some run', () => {
  const scenario = bundled('raft/default-faults');
  const generated = new Set<string>();
  const effective = new Set<string>();
  for (let seed = 1; seed <= 60; seed += 1)
    for (const { kind, effect } of runScenario(scenario, { seed: `bite-${seed}` }).faults) {
      generated.add(kind);
      if (effect > 0) effective.add(kind);
    }
  expect([...generated].filter((kind) => !effective.has(kind))).toEqual([]);
  expect(generated.size).toBeGreaterThan(10);
});

it('Figure 8 loses a committed entry with the bug, under every seed', () => {
  const seeds = Array.from({ length: 30 }, (_, index) => `f8-${index + 1}`);
  expect(listUnexpectedVerdicts(bundled('raft/figure8-bug'), seeds)).toEqual([]);
});
