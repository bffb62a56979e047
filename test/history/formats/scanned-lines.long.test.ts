import { describe, expect, it } from 'vitest';

import { leftToParser, outcome, testScannerAgainstParser } from './scanner-comparison.ts';

describe('the fast line scanner', () => {
  testScannerAgainstParser(500);

  it('distinguishes thousands of strings', () => {
    const lines = Array.from({ length: 8000 }, (_, index) => {
      const type = index % 2 === 0 ? 'invoke' : 'ok';
      const text = 'k'.repeat(index % 7) + String((index >> 1) % 3000);
      return JSON.stringify({ process: 0, type, f: 'write', key: text, value: [text, index % 11] });
    });
    const parsed = lines.map(leftToParser);
    expect(outcome(lines.join('\n'))).toEqual(outcome(parsed.join('\n'), {}, true));
  });
});
