// A run that reused cached packages is never reported unless a fresh run confirms it.
import { afterEach, expect, it, vi } from 'vitest';

import { simulation } from '../../../src/api/index.ts';
import { PackageCache } from '../../../src/services/index.ts';
import { SetupError } from '../../../src/scenario/index.ts';
import { CachedPackageRuns } from '../../../src/services/campaign/cached-package-runs.ts';
import { compileDocument } from '../../../src/search/index.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

/** @param cached What goes wrong in the first run, which is the one with the cache. */
function run({ isUsed = true, isDue = false, matters = false, cached = '', isObserved = false }) {
  const { prototype } = PackageCache;
  vi.spyOn(prototype, 'isUsed', 'get').mockReturnValue(isUsed);
  vi.spyOn(prototype, 'needsComparison', 'get').mockReturnValue(isDue);
  const compare = vi.spyOn(prototype, 'recordComparison');
  let [runs, observed] = [0, 0];
  const createNode = (env) => ({
    onStart: () => {
      runs += 1;
      env.setTimer('tick', runs === 1 && cached === 'differs' ? 1 : 2);
    },
    onTimer: () => undefined,
  });
  const { scenario, protocol } = simulation({
    name: 'n',
    nodes: { n: createNode },
    duration: '1ms',
  });
  const compiled = compileDocument({
    document: scenario,
    file: 'n.ts',
    protocols: { n: protocol },
  });
  const prepare = (): void => {
    observed += 1;
    if (observed === 1 && cached.endsWith('Error'))
      throw cached === 'SetupError' ? new SetupError('stale state') : new RangeError('a bug');
  };
  const search = new CachedPackageRuns();
  const steps = search.run(compiled, { seed: '1', ...(isObserved && { prepare }) }, () => matters);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return {
    runs,
    observed,
    comparisons: compare.mock.calls.flat(),
    isRepeated: search.isRepeated(step.value),
  };
}

it.each([
  [{}, 1, 0, [], false],
  [{ isUsed: false, matters: true }, 1, 0, [], false],
  [{ matters: true }, 2, 0, [true], true],
  [{ isDue: true, isObserved: true }, 2, 1, [true], true],
  [{ matters: true, cached: 'differs' }, 2, 0, [false], false],
  [{ matters: true, cached: 'differs', isObserved: true }, 3, 2, [false], false],
  [{ cached: 'SetupError', isObserved: true }, 1, 2, [false], false],
])('%j takes %i runs', (options, runs, observed, comparisons, isRepeated) => {
  expect(run(options)).toEqual({ runs, observed, comparisons, isRepeated });
});

it.each([
  ['SetupError', false, SetupError],
  ['RangeError', true, RangeError],
])('a %s (with the cache: %s) is not retried', (cached, isUsed, type) => {
  expect(() => run({ cached, isUsed, isObserved: true })).toThrow(type);
});
