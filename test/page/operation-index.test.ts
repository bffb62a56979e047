import { test as property, fc } from '@fast-check/vitest';
import { describe, expect, it } from 'vitest';

import { History } from '../../src/history/history.ts';
import { HistoryBuilder } from '../../src/history/history-builder.ts';
import { OperationIndex } from '../../src/page/model/operation-index.ts';
import { listOmissions } from '../../src/report/html/order-data.ts';
import type { OperationData } from '../../src/report/html/report-data.ts';
import { matchMessage } from '../message.ts';

function operation(index: number, change: Partial<OperationData>): OperationData {
  return {
    index,
    process: 0,
    node: 0,
    f: 'write',
    key: 'x',
    status: 'ok',
    error: null,
    invoke: index,
    complete: index,
    invokeUs: 0,
    completeUs: 0,
    invokeRow: -1,
    completeRow: -1,
    ...change,
  };
}

describe('the operations in a range of rows', () => {
  const spans = fc.array(
    fc.record({ start: fc.nat(60), length: fc.integer({ min: -1, max: 30 }) }),
  );

  property.prop([spans, fc.nat(60), fc.nat(30)])('match a linear scan', (list, firstRow, rows) => {
    const all = list.map(({ start, length }, index) =>
      operation(index, { invokeRow: start, completeRow: length < 0 ? -1 : start + length }),
    );
    const endRow = firstRow + rows;
    const expected = all.filter(
      ({ invokeRow, completeRow }) =>
        invokeRow < endRow && Math.max(invokeRow, completeRow) >= firstRow,
    );
    const found = new OperationIndex(all).between(firstRow, endRow);
    expect(new Set(found)).toEqual(new Set(expected));
    expect(found).toHaveLength(expected.length);
  });

  it('are all operations for a standalone history', () => {
    const all = [operation(0, {}), operation(1, {})];
    expect(new OperationIndex(all).between(5, 6)).toEqual(all);
  });
});

describe('a history that is too long to linearize', () => {
  const historyOf = (length: number): History => {
    const builder = new HistoryBuilder();
    for (let index = 0; index < length; index += 1) {
      builder.invoke(0, 'read', 'x', undefined, index);
      builder.complete(0, 'ok', null, index);
    }
    return builder.build();
  };

  it('gets a note, and a shorter one does not', () => {
    expect(listOmissions(historyOf(20_001), 'register')).toEqual([matchMessage(20001, 20000)]);
    expect(listOmissions(historyOf(20_000), 'register')).toEqual([]);
    expect(listOmissions(historyOf(20_001), null)).toEqual([]);
  });
});
