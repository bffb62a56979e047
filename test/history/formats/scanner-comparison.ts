import { test as property, fc } from '@fast-check/vitest';
import { expect } from 'vitest';

import { HistoryError } from '../../../src/history/history-error.ts';
import { parseHistory, type ReadOptions } from '../../../src/history/formats/read-history.ts';

/**
 * A field with no effect that the scanner does not handle, so it forces a line through the parser.
 */
const LEFT = '"final":false,';
export const leftToParser = (line: string): string => `{${LEFT}${line.slice(1)}`;

/**
 * Returns the parsed history, or the error's position and advice. `isLeft` corrects columns for the
 * {@link LEFT} prefix.
 */
export function outcome(
  text: string | Uint8Array,
  options: ReadOptions = {},
  isLeft = false,
): unknown {
  try {
    const { history, skipped, notes } = parseHistory(text, { format: 'jsonl', ...options });
    const { functions, processes, keys, errors, timeRestUs } = history.columns;
    const columns = { functions, processes, keys, errors, timeRestUs };
    return { operations: history.operations(), columns, skipped, notes };
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const { line, column = 1, expected, fix } = error;
    return { line, column: isLeft && column > 1 ? column - LEFT.length : column, expected, fix };
  }
}

const plainText = fc.constantFrom('x', 'y', 'k1', '', 'é', '键', '1', ' ', '{', ']');
const escapedText = fc.constantFrom('a"b', 'a\\b', 'tab\t', '\u0001');
const integer = fc.integer({ min: -3, max: 12 });
const number = fc.constantFrom(
  2 ** 30,
  2 ** 30 - 1,
  -(2 ** 30),
  2 ** 31,
  999_999_999,
  1e9,
  1e14,
  1e15,
  1e17,
  1e21,
  0.5,
  -0,
);
const composite = fc.constantFrom<unknown>(
  [],
  {},
  [1, 2],
  [1, null],
  [[1], { a: ']' }],
  { b: 1, a: 2 },
  { a: 2, b: 1 },
  [-0, 'é'],
  [
    ['append', 1, 2],
    ['read', 1, null],
  ],
);
const value = fc.oneof(
  { weight: 6, arbitrary: integer },
  { weight: 3, arbitrary: plainText },
  { weight: 3, arbitrary: fc.constantFrom<unknown>(null, true, false) },
  number,
  escapedText,
  composite,
  fc.array(fc.integer(), { maxLength: 30 }),
);
const maybe = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 5 });

/** Generates events with an unusual field about once in `rare`, or never if it is 0. */
const eventsWith = (rare: number) => {
  const among = <T>(usual: fc.Arbitrary<T>, strange: readonly T[]): fc.Arbitrary<T> =>
    rare === 0
      ? usual
      : fc.oneof({ weight: rare, arbitrary: usual }, fc.constantFrom<T>(...strange));
  const process = fc.integer({ min: 0, max: 3 }) as fc.Arbitrary<unknown>;
  const f = fc.constantFrom<unknown>('read', 'write', 'cas');
  return fc.array(
    fc.record({
      process: among(process, ['a', '1', 'é', 'nemesis', 5000, -1, 1.5, undefined, null]),
      f: among(f, ['txn', ':read', 'Write', 'é', 'a"b', undefined, null, 3]),
      ends: among(fc.constantFrom('ok', 'ok', 'ok', 'fail', 'info'), ['Ok', ':ok', 'over']),
      key: maybe(value),
      value,
      time: maybe(fc.oneof(fc.nat(1e9), fc.nat(1e9), number, fc.constant('2024-05-01T12:00:00Z'))),
      error: fc.option(fc.constantFrom<unknown>('timeout', 'é"', null, 7), { nil: undefined }),
      other: maybe(value),
    }),
    { minLength: 1, maxLength: 40 },
  );
};
const events = fc.oneof(eventsWith(0), eventsWith(0), eventsWith(100), eventsWith(5));

const NAMES = ['process', 'type', 'f', 'key', 'value', 'time', 'error', 'other'];
/** Generates the formatting style, which all lines of a file share. */
const spelling = fc.record({
  names: fc.oneof(fc.constant(NAMES), fc.shuffledSubarray(NAMES, { minLength: NAMES.length })),
  comma: fc.constantFrom(',', ',', ', ', ' ,\t'),
  colon: fc.constantFrom(':', ':', ': ', ' : '),
  lineEnd: fc.constantFrom('\n', '\n', '\r\n', '  \n', '\n\n'),
  isEscaped: fc.boolean(),
});

type Generated<A> = A extends fc.Arbitrary<infer T> ? T : never;

/** Formats one event per line: an invocation if its process is idle, and otherwise a completion. */
function written(list: Generated<typeof events>, how: Generated<typeof spelling>): string[] {
  const open = new Map<unknown, unknown>();
  const numbers = new Map<unknown, unknown>();
  const textOf = (data: unknown): string => {
    const text = Object.is(data, -0) ? '-0' : JSON.stringify(data);
    return how.isEscaped ? text.replaceAll('é', '\\u00e9') : text;
  };
  return list.map(({ ends, ...event }) => {
    const process = numbers.get(event.process) ?? event.process;
    const begins = !open.has(process);
    const fields: Record<string, unknown> = begins
      ? { ...event, process, type: 'invoke' }
      : { ...event, process, type: ends, f: open.get(process) };
    if (begins) open.set(process, event.f);
    else open.delete(process);
    // Most recorders give a client a new number after an unknown outcome.
    if (ends === 'info' && !begins && typeof process === 'number')
      numbers.set(event.process, process + 4);
    const parts = how.names
      .filter((name) => fields[name] !== undefined)
      .map((name) => `"${name}"${how.colon}${textOf(fields[name])}`);
    return `{${parts.join(how.comma)}}`;
  });
}

/** Defines the tests that compare the fast line scanner with the parser on random files. */
export function testScannerAgainstParser(numRuns: number): void {
  const readOptions = fc.constantFrom<ReadOptions>({}, {}, {}, { order: 'time' });

  property.prop([events, spelling, fc.constantFrom('', '\n'), readOptions], { numRuns })(
    'gives the same history as the parser',
    (list, how, last, options) => {
      const lines = written(list, how);
      const found = outcome(lines.join(how.lineEnd) + last, options);
      const parsed = lines.map(leftToParser).join(how.lineEnd) + last;
      expect(found).toEqual(outcome(parsed, options, true));
    },
  );

  const damage = fc.constantFrom('', '"', '}', ',', '0', '\\', 'é', '\n', ' ', '-', '\u0001');
  property.prop([eventsWith(0), spelling, fc.nat(), fc.nat(), damage], { numRuns })(
    'rejects a corrupted line exactly like the parser',
    (list, how, which, where, put) => {
      const lines = written(list, how);
      const index = which % lines.length;
      const line = lines[index]!;
      const at = 1 + (where % (line.length - 1));
      const damaged = line.slice(0, at) + put + line.slice(at + 1);
      const found = outcome(lines.with(index, damaged).join('\n'));
      const parsed = lines.with(index, damaged).map(leftToParser).join('\n');
      expect(found).toEqual(outcome(parsed, {}, true));
    },
  );
}
