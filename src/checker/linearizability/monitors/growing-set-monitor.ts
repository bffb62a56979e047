import { NEVER } from '../../../history/history.ts';
import type { History } from '../../../history/history.ts';
import { ABSENT, NULL_VALUE } from '../../../history/value-table.ts';
import type { Must } from './log-monitor.ts';
import type { ContainerFinding } from './passages.ts';
import { againstTime } from './ranked-order.ts';
import type { Ranked } from './ranked-order.ts';

const violated = (...operations: number[]): ContainerFinding => ({
  outcome: 'violated',
  operations: [...new Set(operations)],
});

/**
 * A set that only grows and is read as a whole: its reads must contain one another, which puts them in order, and every
 * add between two of them. Linear in the history and the elements read.
 */
export function growingSetMonitor(history: History, ops: Int32Array, must: Must): ContainerFinding {
  const { f, functions, input, output, invoke, complete } = history.columns;
  const { values } = history;
  const begin = (i: number): number => invoke[ops[i]!]!;
  const end = (i: number): number => (complete[ops[i]!] === NEVER ? Infinity : complete[ops[i]!]!);
  const adds = new Map<number, number[]>();
  const reads: { operation: number; size: number }[] = [];
  const elementsOf = (i: number): ReadonlySet<number> =>
    new Set(
      ((values.decode(output[ops[i]!]!) ?? []) as unknown[]).map((value) =>
        values.intern(value ?? null),
      ),
    );
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    const name = functions[f[op]!]!;
    if (name === 'add' || name === 'insert') {
      if (typeof values.decode(output[op]!) === 'boolean' && output[op] !== input[op])
        return { outcome: 'not-judged', because: 'an add told whether it changed the set' };
      const element = input[op] === ABSENT ? NULL_VALUE : input[op]!;
      const same = adds.get(element);
      if (same === undefined) adds.set(element, [i]);
      else same.push(i);
    } else if (name !== 'read' && name !== 'get')
      return { outcome: 'not-judged', because: `the set also knows ${name}` };
    else if (must(i) && complete[op] !== NEVER) {
      const seen = values.decode(output[op]!);
      if (seen === undefined) continue;
      reads.push({ operation: i, size: elementsOf(i).size });
    }
  }
  reads.sort((a, b) => a.size - b.size);
  /** Per element: the rank of its add, between the reads without it and those with it. */
  const rankOf = new Map<number, number>();
  const items: Ranked[] = [];
  let rank = 0;
  let before = -1;
  for (const { operation, size } of reads) {
    // One set at a time: all reads together may show a great many elements.
    const elements = elementsOf(operation);
    let known = 0;
    for (const element of elements) if (rankOf.has(element)) known++;
    if (known < rankOf.size) return violated(before, operation);
    if (size > known) {
      rank += 2;
      for (const element of elements) {
        if (rankOf.has(element)) continue;
        if (!adds.has(element)) return violated(operation);
        rankOf.set(element, rank - 1);
      }
    }
    items.push({ operation, before: rank, after: rank });
    before = operation;
  }
  for (const [element, same] of adds) {
    const seen = rankOf.get(element);
    // One add put it there, the one that began first if any did; the others may come whenever it is not yet missing.
    const source = seen === undefined ? -1 : same.reduce((a, b) => (begin(b) < begin(a) ? b : a));
    for (const i of same) {
      const happened = must(i) && end(i) < Infinity;
      if (!happened && i !== source) continue;
      items.push({
        operation: i,
        before: i === source ? seen! : Infinity,
        after: happened || same.length === 1 ? (seen ?? rank + 1) : -Infinity,
      });
    }
  }
  const pair = againstTime(items, begin, end);
  return pair === undefined ? { outcome: 'linearizable' } : violated(...pair);
}
