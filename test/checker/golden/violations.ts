import { op } from './op.ts';
import type { RecordedOp } from './op.ts';

/** A known violation and its expected explanation. */
export interface Violation {
  readonly name: string;
  readonly model: string;
  readonly ops: readonly RecordedOp[];
  /** The indices of the operations in the expected counterexample. */
  readonly core: readonly number[];
  /** Substrings that the summary must contain: the anomaly, the clients and the values. */
  readonly details: readonly string[];
  /** The initial value. Defaults to null. */
  readonly initial?: unknown;
}

const x = { key: 'x' };
const w = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'write', from, to, { ...x, input: value });
const r = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'read', from, to, { ...x, output: value });
const cas = (
  process: number,
  a: unknown,
  b: unknown,
  from: number,
  to: number,
  fail = false,
): RecordedOp => op(process, 'cas', from, to, { ...x, input: [a, b], fail });
const enq = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'enqueue', from, to, { input: value });
const deq = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'dequeue', from, to, { output: value });
const push = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'push', from, to, { input: value });
const pop = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'pop', from, to, { output: value });
const add = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'add', from, to, { input: value });
const all = (process: number, value: unknown, from: number, to: number): RecordedOp =>
  op(process, 'read', from, to, { output: value });
const acquire = (process: number, from: number, to: number, token?: number): RecordedOp =>
  op(process, 'acquire', from, to, { output: token });
const release = (process: number, from: number, to: number): RecordedOp =>
  op(process, 'release', from, to);
const inc = (process: number, from: number, to: number): RecordedOp =>
  op(process, 'increment', from, to);

export const VIOLATIONS: readonly Violation[] = [
  {
    name: 'stale read',
    model: 'register',
    ops: [w(1, 1, 0, 1), w(1, 2, 2, 3), r(2, 1, 4, 5)],
    core: [1, 2],
    details: ['Stale read', 'c2', 'x = 1', 'c1', 'x := 2'],
  },
  {
    name: 'stale read of the initial value',
    model: 'register',
    ops: [w(1, 1, 0, 1), r(3, 1, 2, 3), r(2, null, 4, 5)],
    core: [1, 2],
    details: ['Non-monotonic read', 'c2', 'x = null', 'c3', '1'],
  },
  {
    name: 'lost write',
    model: 'register',
    ops: [w(1, 1, 0, 1), r(2, null, 2, 3)],
    core: [0, 1],
    details: ['Stale read', 'c2', 'x = null', 'c1', 'x := 1'],
  },
  {
    name: 'dirty read of a failed write',
    model: 'register',
    ops: [op(1, 'write', 0, 1, { ...x, input: 7, fail: true }), r(2, 7, 2, 3)],
    core: [1],
    // Not product wording: the title of a stored anomaly kind, which is stable.
    details: ['Read of a failed write', 'c2', 'x = 7', 'c1', '7'],
  },
  {
    name: 'read from the future',
    model: 'register',
    ops: [r(2, 1, 0, 1), w(1, 1, 2, 3)],
    core: [0],
    // Not product wording: the title of a stored anomaly kind, which is stable.
    details: ['Read of a value that was never written', 'c2', 'x = 1', '1'],
  },
  {
    name: 'non-monotonic read during one write',
    model: 'register',
    ops: [w(1, 1, 0, 9), r(2, 1, 1, 2), r(3, null, 3, 4)],
    core: [1, 2],
    details: ['Non-monotonic read', 'c3', 'x = null', 'c2', '1'],
  },
  {
    name: 'flip-flop between two concurrent writes',
    model: 'register',
    ops: [w(1, 1, 0, 20), w(2, 2, 1, 21), r(3, 1, 2, 3), r(3, 2, 4, 5), r(3, 1, 6, 7)],
    core: [2, 3, 4],
    details: ['Flip-flop', '1', '2'],
  },
  {
    name: 'two readers disagree about the order of two writes',
    model: 'register',
    ops: [w(1, 1, 0, 1), w(2, 2, 0.5, 2), r(3, 1, 3, 4), r(4, 2, 5, 6)],
    core: [2, 3],
    details: ['Disagreeing reads', 'c4', 'x = 2', 'c3', '1', '2'],
  },
  {
    name: 'an older value is read after a newer one',
    model: 'register',
    ops: [w(1, 2, 0, 1), w(2, 1, 2, 9), r(3, 1, 3, 4), r(4, 2, 5, 6)],
    core: [2, 3],
    details: ['Non-monotonic read', 'c4', 'x = 2', 'c3', '1'],
  },
  {
    name: 'value of a crashed write comes and goes',
    model: 'register',
    ops: [w(1, 1, 0, 1), w(2, 2, 2, Infinity), r(3, 2, 3, 4), r(4, 1, 5, 6)],
    core: [2, 3],
    details: ['Non-monotonic read', 'c4', 'x = 1', 'c3', '2'],
  },
  {
    name: 'lost update',
    model: 'cas-register',
    ops: [w(1, 1, 0, 1), cas(2, 1, 2, 2, 5), cas(3, 1, 3, 3, 6)],
    core: [1, 2],
    details: ['Lost update', 'c2', '1', '2', 'c3', '3'],
  },
  {
    name: 'cas succeeds on an overwritten value',
    model: 'cas-register',
    ops: [w(1, 1, 0, 1), w(1, 2, 2, 3), cas(2, 1, 3, 4, 5)],
    core: [1, 2],
    details: ['Stale compare', 'c2', '1', '3', 'c1', 'x := 2'],
  },
  {
    name: 'cas fails although the value matched',
    model: 'cas-register',
    ops: [w(1, 1, 0, 1), cas(2, 1, 3, 2, 3, true)],
    core: [0, 1],
    details: ['Spurious compare-and-set failure', 'c2', '1', 'c1', 'x := 1'],
  },
  {
    name: 'deleted value is read',
    model: 'kv',
    ops: [
      op(1, 'put', 0, 1, { ...x, input: 'a' }),
      op(2, 'delete', 2, 3, x),
      op(3, 'get', 4, 5, { ...x, output: 'a' }),
    ],
    core: [1, 2],
    details: ['Stale read', 'c3', 'x = "a"', 'c2'],
  },
  {
    name: 'lost append',
    model: 'kv',
    initial: '',
    ops: [
      op(1, 'append', 0, 1, { ...x, input: 'a' }),
      op(2, 'append', 2, 3, { ...x, input: 'b' }),
      op(3, 'get', 4, 5, { ...x, output: 'b' }),
    ],
    core: [0, 2],
    details: ['Stale read', 'c3', 'x = "b"', 'c1', 'x := "a"'],
  },
  {
    name: 'only one of two keys is wrong',
    model: 'kv',
    ops: [
      op(1, 'put', 0, 1, { key: 'y', input: 1 }),
      op(2, 'put', 2, 3, { ...x, input: 2 }),
      op(3, 'get', 4, 5, { key: 'y', output: 1 }),
      op(3, 'get', 6, 7, { ...x, output: null }),
    ],
    core: [1, 3],
    details: ['Stale read', 'c3', 'x = null', 'c2', 'x := 2'],
  },
  {
    name: 'queue delivers twice',
    model: 'queue',
    ops: [enq(1, 'a', 0, 1), deq(2, 'a', 2, 3), deq(3, 'a', 4, 5)],
    core: [1, 2],
    details: ['Duplicate delivery', 'c2', 'c3', '"a"'],
  },
  {
    name: 'queue delivers an element that was never enqueued',
    model: 'queue',
    ops: [enq(1, 'a', 0, 1), deq(2, 'b', 2, 3)],
    core: [1],
    details: ['Unexpected element', 'c2', '"b"'],
  },
  {
    name: 'queue out of order',
    model: 'queue',
    ops: [enq(1, 'a', 0, 1), enq(1, 'b', 2, 3), deq(2, 'b', 4, 5), deq(2, 'a', 6, 7)],
    core: [2, 3],
    details: ['Out of order', 'c2', '"b"', '"a"'],
  },
  {
    name: 'queue loses an element',
    model: 'queue',
    ops: [enq(1, 'a', 0, 1), deq(2, null, 2, 3)],
    core: [0, 1],
    details: ['Lost element', 'c2', '"a"'],
  },
  {
    name: 'stack out of order',
    model: 'stack',
    ops: [push(1, 'a', 0, 1), push(1, 'b', 2, 3), pop(2, 'a', 4, 5)],
    core: [1, 2],
    details: ['Out of order', 'c2', '"a"', '"b"'],
  },
  {
    name: 'set loses an element',
    model: 'set',
    ops: [add(1, 1, 0, 1), add(2, 2, 2, 3), all(3, [1], 4, 5)],
    core: [1, 2],
    details: ['Lost element', 'c3', '2', 'c2'],
  },
  {
    name: 'set shows a removed element',
    model: 'set',
    ops: [add(1, 1, 0, 1), op(2, 'remove', 2, 3, { input: 1 }), all(3, [1], 4, 5)],
    core: [1, 2],
    details: ['Resurrected element', 'c3', '1', 'c2'],
  },
  {
    name: 'lock held twice',
    model: 'lock',
    ops: [acquire(1, 0, 1), acquire(2, 2, 3), release(1, 4, 5)],
    core: [0, 1],
    details: ['Lock held twice', 'c1', 'c2'],
  },
  {
    name: 'released by another client',
    model: 'lock',
    ops: [acquire(1, 0, 1), release(2, 2, 3)],
    core: [1],
    // Not product wording: the title of a stored anomaly kind, which is stable.
    details: ['Release of a lock that was not held', 'c2'],
  },
  {
    name: 'fencing token goes back',
    model: 'lock',
    ops: [acquire(1, 0, 1, 34), release(1, 2, 3), acquire(2, 4, 5, 33)],
    core: [0, 2],
    details: ['Non-monotonic fencing token', 'c2', '33', 'c1', '34'],
  },
  {
    name: 'counter misses an increment',
    model: 'counter',
    ops: [inc(1, 0, 1), inc(2, 0.5, 2), all(3, 1, 4, 5)],
    core: [0, 1, 2],
    details: ['Lost increment', 'c3', '1', '2'],
  },
  {
    name: 'counter misses most increments',
    model: 'counter',
    ops: [0, 1, 2, 3, 4, 5].map((at) => inc(1, 2 * at, 2 * at + 1)).concat(all(3, 3, 13, 14)),
    core: [2, 3, 4, 5, 6],
    details: ['Lost increment', 'c3', '3', '6'],
  },
  {
    name: 'log entry disappears',
    model: 'log',
    ops: [
      op(1, 'append', 0, 1, { input: 'a' }),
      op(1, 'append', 2, 3, { input: 'b' }),
      all(2, ['a'], 4, 5),
    ],
    core: [1, 2],
    details: ['Lost element', 'c2', '"b"', 'c1'],
  },
];
