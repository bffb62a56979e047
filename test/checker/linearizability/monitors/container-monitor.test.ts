import { describe, expect, it } from 'vitest';
import { check } from '../../../../src/checker/check.ts';
import { matchMessage } from '../../../message.ts';
import { op, recorded } from '../../golden/op.ts';

describe('the queue monitor', () => {
  it('detects a queue that overlapping elements keep non-empty', () => {
    const enqueue = (input: number, from: number, to: number) =>
      op(input, 'enqueue', from, to, { input });
    const dequeue = (process: number, output: number | null, from: number, to: number) =>
      op(process, 'dequeue', from, to, { output });
    const history = (begin: number) =>
      recorded([
        enqueue(1, 0, 1),
        enqueue(2, 2, 5),
        dequeue(3, null, 3, 10),
        dequeue(4, 1, begin, 9),
        dequeue(5, 2, 11, 12),
      ]);
    expect(check(history(6), { model: 'queue' })).toMatchObject({ verdict: 'violated' });
    expect(check(history(4), { model: 'queue' })).toMatchObject({ verdict: 'holds' });
  });

  it('falls back to the search for a peek, and reports why', () => {
    const enqueue = op(1, 'enqueue', 0, 1, { input: 1 });
    const peek = op(3, 'peek', 5, 6, { output: 1 });
    const { procedure } = check(recorded([enqueue, peek]), { model: 'queue' });
    expect(procedure).toEqual(matchMessage('search', 1, 'queue'));
  });
});
