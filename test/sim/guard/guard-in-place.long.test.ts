import { expect, it } from 'vitest';

import { AmbientGuard } from '../../../src/sim/guard/guard.ts';

/** Returns the result of `access` during a run, or the name of the error that it throws. */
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

// These tests need their own file, because the replacements stay installed for the rest of the
// process.
it('installed replacements throw during runs and forward to the originals between them', () => {
  AmbientGuard.keepInstalled();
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

it('restores globals that a program overwrote when its run ends', () => {
  AmbientGuard.keepInstalled();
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
