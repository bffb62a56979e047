import { existsSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';

const CASES = Array.from({ length: 30 }, (_, index) => index);

async function draw(seed, full = '') {
  vi.stubEnv('SPLITBRAIN_TEST_FULL', full);
  vi.stubEnv('SPLITBRAIN_TEST_SEED', seed);
  vi.resetModules();
  onTestFinished(() => vi.unstubAllEnvs());
  return (await import('./sample.ts')).sample(CASES);
}

it('repeats a sample from its seed', async () => {
  const first = await draw('a');
  expect(first).toHaveLength(10);
  expect(await draw('a')).toEqual(first);
  expect(await draw('b')).not.toEqual(first);
});

it('returns every case in a full run', async () => {
  expect(await draw('a', '1')).toEqual(CASES);
});

it('runs each slow file in some samples, and all of them without a seed or in a full run', async () => {
  const listLeftOut = async (seed, full) => {
    await draw(seed, full);
    return (await import('./slow-files.ts')).listFilesLeftOut();
  };
  const { SLOW_FILES } = await import('./slow-files.ts');
  expect(SLOW_FILES.filter((file) => !existsSync(file))).toEqual([]);
  let neverRun = SLOW_FILES;
  for (const seed of 'abcdefghijklmnop') {
    const leftOut = await listLeftOut(seed);
    expect(leftOut.length).toBeGreaterThan(0);
    neverRun = neverRun.filter((file) => leftOut.includes(file));
  }
  expect(neverRun).toEqual([]);
  expect([await listLeftOut(''), await listLeftOut('a', '1')]).toEqual([[], []]);
});
