import { expect, it } from 'vitest';

import { runInSteps } from '../../src/scenario/runner/run.ts';
import { runStore } from './checks/scripted-store.ts';

it('a run of several steps ends as it does in one', () => {
  const workload = { mix: { read: 1, write: 1 }, keys: 1, think: '1ms' };
  const whole = runStore({}, { duration: '11s', workload });
  const steps = runInSteps(whole.scenario, { seed: '1' });
  const taken = Array.from({ length: Math.floor(whole.events / 20_000) + 3 }, () => steps.next());
  expect(whole.events).toBeGreaterThan(20_000);
  expect(taken.at(-1)).toMatchObject({ done: true, value: { hash: whole.hash } });
});
