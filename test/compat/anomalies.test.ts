import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { parseHistory } from '../../src/history/formats/read-history.ts';
import { readRecorded, RELEASES } from '../../tools/compat/records.mjs';

interface Recorded {
  readonly model: string;
  readonly kind: string;
  readonly history: readonly string[];
}

const NAMED = RELEASES.filter((release) =>
  existsSync(join(import.meta.dirname, release, 'anomalies.json')),
);

/** Failure buckets and corpus entries store these names, so a renamed anomaly needs an alias. */
describe.each(NAMED)('anomaly names are unchanged since %s', (release) => {
  it.each(readRecorded<Recorded[]>(release, 'anomalies.json'))('$model: $kind', (was) => {
    const { history } = parseHistory(was.history.join('\n'));
    expect(check(history, { model: was.model }).anomaly?.kind).toBe(was.kind);
  });
});
