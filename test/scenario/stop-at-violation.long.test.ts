import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import type { Scenario } from '../../src/scenario/model/scenario.ts';
import { property } from './run-toy.ts';
import { expectOfSample, listSeeds } from '../support/seeds.ts';

const FOLDER = new URL('../../scenarios/raft/', import.meta.url);
/** With leader-local reads, this seed has a stale read. */
const STALE_READ = 22;

function scenario(name: string, change: (text: string) => string = (text) => text): Scenario {
  const text = readFileSync(new URL(`${name}.yaml`, FOLDER), 'utf8');
  return compileScenario(change(text), `${name}.yaml`, PROTOCOLS);
}

describe('stopAtViolation', () => {
  it('stops at the first non-linearizable response, and reports its event', () => {
    const stale = scenario('leader-read-local');
    const whole = runScenario(stale, { seed: '1' });
    const stopped = runScenario(stale, { seed: '1', stopAtViolation: true });
    expect(property(whole, 'linearizable')).toMatchObject({ verdict: 'violated', event: null });
    const found = property(stopped, 'linearizable');
    expect(found).toMatchObject({ verdict: 'violated', event: stopped.events });
    expect(stopped.events).toBeLessThan(whole.events);
    // The history is linearizable without the last response.
    const before = runScenario(stale, { seed: '1', untilEvent: stopped.events - 1 });
    expect(property(before, 'linearizable').cutShort).toBe(true);
  });

  it('gives the same verdicts as a check after the run, and does not change passing runs', () => {
    const faulty = scenario('default-faults', (text) => text.replace('readIndex', 'leaderLocal'));
    let violated = 0;
    for (const seed of [STALE_READ, ...listSeeds(4)]) {
      const whole = runScenario(faulty, { seed: String(seed) });
      const stopped = runScenario(faulty, { seed: String(seed), stopAtViolation: true });
      const { verdict, event } = property(stopped, 'linearizable');
      expect([seed, verdict]).toEqual([seed, property(whole, 'linearizable').verdict]);
      if (verdict === 'violated') {
        violated += 1;
        expect(event).toBe(stopped.events);
      } else expect(stopped.hash).toBe(whole.hash);
      expect(stopped.world.follower!.retained).toBeLessThan(400);
    }
    expectOfSample(violated).toBeGreaterThan(0);
  });
});
