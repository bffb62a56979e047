import { expect, it } from 'vitest';

import { HistoryError, parseHistory } from '../../../src/history/index.ts';

/** The fast scanner reads the later pairs, because they have the shape of the first. */
function parsePairs(...pairs: (readonly [invoked: unknown, completed: unknown])[]) {
  const lines = pairs.flatMap(([invoked, completed]) => [
    { process: 0, type: 'invoke', f: 'write', key: invoked, value: 1 },
    { process: 0, type: 'ok', f: 'write', key: completed, value: 1 },
  ]);
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  return parseHistory(Buffer.from(text), { file: 'h.jsonl' }).history;
}

const SAME = Array.from({ length: 5 }, () => ['x', 'x'] as const);

it.each([[[]], [SAME]])('a completion must have the key of its invocation: %#', (before) => {
  expect(() => parsePairs(...before, ['x', 'y'])).toThrow(HistoryError);
  expect(
    parsePairs(...before, ['x', null], [undefined, 'y'])
      .operations()
      .slice(-2),
  ).toMatchObject([{ key: 'x' }, { key: 'y' }]);
});
