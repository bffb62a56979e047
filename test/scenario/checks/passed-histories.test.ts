import { expect, it } from 'vitest';

import { HistoryBuilder, type History, type Status } from '../../../src/history/index.ts';
import { PassedHistories } from '../../../src/scenario/checks/passed-histories.ts';

function writeAndRead({
  input = 1,
  output = 1,
  key = 'x',
  status = 'ok' as Status,
  readsFirst = false,
  timeUs = 0,
}): History {
  const builder = new HistoryBuilder();
  builder.invoke('reader', 'read', key, null, timeUs);
  if (readsFirst) builder.complete('reader', 'ok', output, timeUs);
  builder.invoke('writer', 'write', 'x', input, timeUs);
  builder.complete('writer', status, undefined, timeUs);
  if (!readsFirst) builder.complete('reader', 'ok', output, timeUs);
  return builder.build();
}

it('reuses the verdict of a history that differs only in its times', () => {
  const passed = new PassedHistories();
  const verdict = passed.check(writeAndRead({}), 'register');
  expect(passed.check(writeAndRead({ timeUs: 5 }), 'register')).toBe(verdict);
});

it.each([
  { input: 2 },
  { output: 2 },
  { key: 'y' },
  { status: 'fail' },
  { readsFirst: true },
] as const)('checks a history again after the change %o', (change) => {
  const passed = new PassedHistories();
  expect(passed.check(writeAndRead({}), 'register').verdict).toBe('holds');
  expect(passed.check(writeAndRead(change), 'register').verdict).toBe('violated');
});
