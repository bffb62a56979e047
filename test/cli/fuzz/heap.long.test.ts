import { afterAll, describe, expect, it } from 'vitest';

import { Workshop } from '../../e2e/cli.ts';

/** Leaks `LEAK_MB` in each run. A few seeds violate an invariant. */
const LEAKY = `
import { simulation } from 'splitbrain';

const { LEAK_MB = '0' } = process.env;
const kept = [];
const allocate = (megabytes) => {
  for (let done = 0; done < 16 * megabytes; done += 1) kept.push(new Array(8192).fill(0.5));
};

class Leaker {
  isUnlucky = false;
  constructor(env) { this.env = env; }
  onStart() { if (this.env.incarnation === 1) this.env.setTimer('leak', 500_000); }
  onMessage() {}
  onTimer() {
    this.isUnlucky = this.env.random('luck').chance(200_000);
    allocate(Number(LEAK_MB));
  }
}

export default simulation({
  name: 'leaky',
  nodes: { leaker: (env) => new Leaker(env) },
  duration: '1s',
  faults: 'none',
  always: { lucky: (sim) => sim.nodes('leaker').every((node) => !node.isUnlucky) },
});
`;

interface Fuzzed {
  readonly replacedWorkers: number;
  readonly passed: number;
  readonly failed: number;
  readonly inconclusive: number;
  readonly tally: unknown;
}

const workshop = new Workshop();
workshop.write('leaky.sim.mjs', LEAKY);
afterAll(() => {
  workshop.remove();
});

const runWithSmallHeap = (command: string, env: Record<string, string>) =>
  workshop.spawned(command.split(' '), {
    env: { NODE_OPTIONS: '--max-old-space-size=96', CI: '', ...env },
  });
const FUZZ = 'fuzz leaky.sim.mjs --seeds 7..12 --no-shrink --no-files --no-state';
const fuzz = (env: Record<string, string>) =>
  JSON.parse(runWithSmallHeap(`${FUZZ} --json -j 1`, env).stdout) as Fuzzed;

describe('a campaign whose runs leak memory', () => {
  const clean = fuzz({});

  it('replaces no worker without a leak', () => {
    expect(clean.replacedWorkers).toBe(0);
    expect(clean.failed).toBeGreaterThan(0);
    expect(clean.passed + clean.failed).toBe(6);
  });

  it('has the same results', () => {
    const leaky = fuzz({ LEAK_MB: '20' });
    expect(leaky.replacedWorkers).toBeGreaterThan(0);
    expect(leaky.tally).toEqual(clean.tally);
  });
});
