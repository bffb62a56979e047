import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { benchShrink, scheduleSize, SHRINK_CASES } from '../../../src/bench/speed/shrink-bench.ts';
import { readSubject, type Subject } from '../../../src/search/documents/document.ts';
import { shrink } from '../../../src/search/shrink/shrink.ts';

const read = (name: string): Subject => {
  const file = new URL(`../../../scenarios/raft/${name}.yaml`, import.meta.url);
  return readSubject(readFileSync(file, 'utf8'), `${name}.yaml`);
};

/** A safety bug and a liveness bug. `splitbrain bench shrink` covers all cases. */
const BUGS = ['no-up-to-date-check', 'commit-needs-everyone'];

describe('the size of a schedule', () => {
  it('counts faults, operations, servers, clients and preloaded log entries', () => {
    expect(scheduleSize(read('figure8-bug').document)).toBe(13 + 5 + 5);
    expect(scheduleSize(read('log-matching-no-check').document)).toBe(1 + 3 + 10);
  });
});

it('counts the operations of a workload that shrinking had no time to replace', () => {
  const text = `{ name: stale, protocol: replication, config: { reads: random, shipEvery: 500ms },
    duration: 2s, workload: { mix: { read: 1, write: 1 } }, properties: { linearizable: holds } }`;
  const options = { limits: { maxRuns: 0 }, explain: false };
  const { before, after, document } = shrink({
    subject: readSubject(text, 'stale.yaml'),
    seed: '1',
    ...options,
  });
  expect(document.workload).toBeDefined();
  expect(after.operations).toBeGreaterThan(0);
  expect(after.operations).toBe(before.operations);
});

describe.each(BUGS)('failing seeds of the planted bug %s', (bug) => {
  it('shrink to at most twice the scripted size, and replay identically', () => {
    const cases = [{ bug, handMade: read(SHRINK_CASES[bug]!) }];
    const { rows, missing } = benchShrink(read('default-faults'), cases, 1);
    expect(missing).toEqual([]);
    for (const row of rows) {
      expect(row).toMatchObject({ minimal: true, replayed: true });
      expect(row.ratio).toBeLessThanOrEqual(2);
      expect(row.after).toBeLessThan(row.before);
    }
  });
});
