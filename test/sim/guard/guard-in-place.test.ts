import { expect, it } from 'vitest';

import { AmbientGuard } from '../../../src/sim/guard/guard.ts';

/** What `access` comes to within a run: its answer, or the name of what it throws. */
function inRun(access: () => unknown): unknown {
  const guard = new AmbientGuard();
  guard.install();
  try {
    return access();
  } catch (error) {
    return (error as Error).name;
  } finally {
    guard.uninstall();
  }
}

// A file of its own: what stays in place does so for the rest of the process.
it('refuses in every run, and lets the host answer in between, where the stand-ins stay in place', () => {
  AmbientGuard.stayInPlace();
  const ambient: readonly (() => unknown)[] = [
    () => Date.now(),
    () => new Date(),
    () => Math.random(),
    () => performance.now(),
    () => crypto.randomUUID(),
    () => process.pid,
    () => new MessageChannel(),
  ];
  for (let run = 0; run < 3; run += 1) {
    for (const access of ambient) expect(inRun(access)).toBe('AmbientAccessError');
    expect(Date.now()).toBeGreaterThan(1e12);
    expect(new Date().getFullYear()).toBeGreaterThan(2000);
    expect(new Date()).toBeInstanceOf(Date);
    expect(Math.random()).toBeLessThan(1);
    expect(performance.now()).toBeGreaterThan(0);
    expect(crypto.randomUUID()).toHaveLength(36);
    expect(process.pid).toBeGreaterThan(0);
    new MessageChannel().port1.close();
    expect(inRun(() => new Date(0).getHours())).toBe(0);
  }
});

it('takes away what a program has put in their place, when its run is over', () => {
  AmbientGuard.stayInPlace();
  const replaced = inRun(() => {
    Math.random = () => 7;
    performance.now = () => 7;
    return [Math.random(), performance.now()];
  });
  expect(replaced).toEqual([7, 7]);
  expect(Math.random()).toBeLessThan(1);
  expect(performance.now()).not.toBe(7);
  expect(inRun(() => Math.random())).toBe('AmbientAccessError');
  expect(inRun(() => performance.now())).toBe('AmbientAccessError');
});
