import { Buffer } from 'node:buffer';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HistoryError } from '../../../src/history/history-error.ts';
import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { events, expectedOperations, WRITERS } from './written-formats.ts';

const ENCODINGS: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  (text) => gzipSync(Buffer.from(`\ufeff${text.replaceAll('\n', '\r')}`, 'utf16le')),
];

describe.each(WRITERS)('a random history written as %s', (_, write, hasTimes) => {
  it('is read back unchanged in every encoding', async () => {
    await fc.assert(
      fc.property(events, fc.constantFrom(...ENCODINGS), (generated, encode) => {
        const { history } = parseHistory(encode(write(generated)));
        expect(history.operations()).toMatchObject(expectedOperations(generated, hasTimes));
      }),
      { numRuns: 60 },
    );
  });

  it('yields a history or a HistoryError however the text is corrupted', async () => {
    const change = fc.record({
      at: fc.double({ min: 0, max: 1, noNaN: true }),
      cut: fc.nat(3),
      put: fc.oneof(
        fc.string({ maxLength: 2 }),
        fc.constantFrom(
          '[',
          '{',
          '(',
          '"',
          '\\',
          '#',
          ':',
          ',',
          '\n',
          '\r',
          '\0',
          '##',
          '#_',
          '```',
          '\ufeff',
        ),
      ),
    });
    await fc.assert(
      fc.property(
        events,
        fc.array(change, { minLength: 1, maxLength: 3 }),
        (generated, changes) => {
          let text = write(generated);
          for (const { at, cut, put } of changes) {
            const from = Math.floor(at * text.length);
            text = text.slice(0, from) + put + text.slice(from + cut);
          }
          for (const order of ['line', 'time'] as const)
            try {
              expect(parseHistory(text, { order }).history.length).toBeGreaterThan(0);
            } catch (error) {
              expect(error).toBeInstanceOf(HistoryError);
            }
        },
      ),
      { numRuns: 150 },
    );
  });
});
