import { expect, it } from 'vitest';

import { runInProcess } from '../../src/cli/main.ts';

it.each([
  ['protocols', '--protocols'],
  ['bugs', '--bugs'],
  ['properties', '--properties'],
  ['metrics', '--metrics'],
  ['faults', '--nemesis'],
  ['presets', '--presets'],
])('list %s equals list %s', async (word, option) => {
  const listed = await runInProcess(['list', word]);
  expect(listed.code).toBe(0);
  expect(listed).toEqual(await runInProcess(['list', option]));
});
