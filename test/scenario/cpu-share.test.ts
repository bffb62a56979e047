import { expect, it } from 'vitest';

import { CpuShare } from '../../src/scenario/runner/watchdog.ts';

it.each([
  ['a whole CPU', 1_000, 30],
  ['a quarter of a CPU', 250, 120],
  ['several CPUs', 3_000, 30],
  ['no CPU', 0, 300],
])('converts CPU time to real time for a thread that gets %s', (_, cpuMs, realMs) => {
  const share = new CpuShare();
  share.add(cpuMs, 1_000);
  expect(share.toRealMs(30)).toBeCloseTo(realMs);
});

it('follows a change of load', () => {
  const share = new CpuShare();
  share.add(600_000, 600_000);
  for (let slice = 0; slice < 10; slice += 1) share.add(200, 1_000);
  expect(share.toRealMs(1)).toBeGreaterThan(4.5);
});
