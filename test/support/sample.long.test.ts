import { expect, it, onTestFinished, vi } from 'vitest';

const CASES = Array.from({ length: 30 }, (_, index) => index);

async function draw(seed, second = '') {
  vi.stubEnv('SPLITBRAIN_TEST_FULL', '');
  vi.stubEnv('SPLITBRAIN_TEST_SEED', seed);
  vi.stubEnv('SPLITBRAIN_TEST_SECOND_SAMPLE', second);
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

it('puts each case into one of the two samples', async () => {
  const both = [...(await draw('a')), ...(await draw('a', '1'))];
  expect(both.sort((a, b) => a - b)).toEqual(CASES);
});
