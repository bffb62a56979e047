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
