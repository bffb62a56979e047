import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { readHistory } from '../../src/history/formats/read-history.ts';
import { RECORDED_HISTORIES, listRecordedHistories } from './shared-histories.ts';

describe('each recorded fixture gets the verdict that its name states', () => {
  it.each(listRecordedHistories())('$file', async ({ file, isCorrect }) => {
    const { history } = await readHistory(join(RECORDED_HISTORIES, file));
    expect(check(history).verdict).toBe(isCorrect ? 'holds' : 'violated');
  });
});
