import { describe, expect, it } from 'vitest';

import { outcome, testScannerAgainstParser } from './scanner-comparison.ts';

describe('the fast line scanner', () => {
  testScannerAgainstParser(70);

  it('gives the same result for every encoding and line ending', () => {
    const lines = Array.from({ length: 50 }, (_, index) => {
      const type = index % 4 < 2 ? 'invoke' : 'ok';
      return JSON.stringify({ process: index % 2, type, f: 'write', value: `é${index >> 2}` });
    });
    const text = lines.join('\n');
    const expected = outcome(text);
    expect(expected).toMatchObject({ operations: { length: 26 } });
    const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
    const others = [`\ufeff${text}`, `${text}\n`, utf16, text.replaceAll('\n', '\r\n')];
    for (const same of [...others, text.replaceAll('\n', '\r')])
      expect(outcome(same)).toEqual(expected);
  });
});
