import { describe, expect, test } from 'vitest';
import { toMemory } from '../../../../src/checker/consistency/causal/memory-of-history.ts';
import { measureInconsistencyWindow } from '../../../../src/checker/consistency/convergence/inconsistency-window.ts';
import type { History } from '../../../../src/history/history.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { causalStoreHistory } from '../causal/causal-store.ts';
import { scriptHistory } from '../lattice/scripted-history.ts';

function measureWindow(history: History): ReturnType<typeof measureInconsistencyWindow> {
  const reading = toMemory(history);
  if (reading.kind !== 'memory') throw new Error(reading.reason);
  return measureInconsistencyWindow(history, reading.memory);
}

describe('the inconsistency window', () => {
  test('measures from the acknowledgement of the first newer write to the stale read', () => {
    // Line k of a script is invoked at 10k µs and completes at 10k + 5 µs.
    const window = measureWindow(
      scriptHistory(
        'c0 write x 1',
        'c0 write x 2',
        'c0 write x 3',
        'c1 read x 1',
        'c1 read x 2',
        'c1 read x 3',
      ),
    );
    expect(window).toMatchObject({ reads: 3, staleReads: 2, longestUs: 15, mostVersionsBehind: 2 });
    expect(window.worst).toEqual(
      [
        { read: 4, returned: 1, newer: 2, ageUs: 15, ageEvents: 3, versionsBehind: 1 },
        { read: 3, returned: 0, newer: 1, ageUs: 15, ageEvents: 3, versionsBehind: 2 },
      ].toSorted((a, b) => a.read - b.read),
    );
  });

  test('is zero when every read returned a possibly current value', () => {
    expect(
      measureWindow(scriptHistory('c0 begins write x 1', 'c1 write x 2', 'c2 read x 1', 'c0 ends')),
    ).toMatchObject({
      reads: 1,
      staleReads: 0,
      longestUs: 0,
      longestEvents: 0,
      worst: [],
    });
  });

  test('counts the initial value as stale after an acknowledged write, and ignores unknown writes', () => {
    expect(measureWindow(scriptHistory('c0 write x 1', 'c1 read x null'))).toMatchObject({
      staleReads: 1,
      mostVersionsBehind: 1,
    });
    expect(
      measureWindow(
        scriptHistory('c0 write x 1', 'c2 write x 2 info', 'c1 read x 2', 'c1 read x 1'),
      ),
    ).toMatchObject({ staleReads: 0 });
  });

  test('counts only newer writes that had been acknowledged', () => {
    const history = scriptHistory(
      'c0 write x 1',
      'c0 write x 2',
      'c1 begins write x 3',
      'c2 read x 1',
      'c1 ends',
    );
    expect(measureWindow(history)).toMatchObject({ staleReads: 1, mostVersionsBehind: 1 });
  });

  test('attributes a value that was written twice to the newer write', () => {
    const [first, second, again] = ['c0 write x 1', 'c1 write x 2', 'c0 write x 1'];
    expect(measureWindow(scriptHistory(first, second, again, 'c2 read x 1'))).toMatchObject({
      staleReads: 0,
    });
    expect(measureWindow(scriptHistory(first, again, second, 'c2 read x 1'))).toMatchObject({
      staleReads: 1,
      mostVersionsBehind: 1,
    });
  });

  test('does not attribute a read to a write that started after the read completed', () => {
    expect(
      measureWindow(scriptHistory('c0 write x 1', 'c0 write x 2', 'c1 read x 1', 'c0 write x 1')),
    ).toMatchObject({ reads: 1, staleReads: 1 });
  });

  test('agrees with a brute-force comparison of all reads and writes', () => {
    const random = new RandomStream('window', '1');
    for (let round = 0; round < 40; round += 1) {
      const history = causalStoreHistory(String(round), {
        operations: 40 + random.below(60),
        processes: 3,
        keys: 2,
        merge: 'last-writer-wins',
        lag: 1 + random.below(12),
      });
      const operations = history.operations();
      let staleReads = 0;
      let longestEvents = 0;
      let mostVersionsBehind = 0;
      for (const read of operations) {
        if (read.f !== 'read') continue;
        const writes = operations.filter((op) => op.f === 'write' && op.key === read.key);
        const settled = writes.find((op) => op.input === read.output)?.complete ?? -1;
        const newer = writes.filter((op) => op.invoke > settled && op.complete < read.invoke);
        if (newer.length === 0) continue;
        staleReads += 1;
        mostVersionsBehind = Math.max(mostVersionsBehind, newer.length);
        longestEvents = Math.max(longestEvents, ...newer.map((op) => read.invoke - op.complete));
      }
      expect(measureWindow(history)).toMatchObject({
        staleReads,
        longestEvents,
        mostVersionsBehind,
      });
    }
  });
});
