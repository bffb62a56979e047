import { expect, test } from 'vitest';
import { NO_VALUE } from '../../../src/checker/consistency/causal/memory.ts';
import { check, checkAll, type Consistency } from '../../../src/checker/index.ts';
import { History, parseHistory } from '../../../src/history/index.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { oracle, type OracleModel } from './causal/memory-oracle.ts';
import { expectOfSample, FIRST_SEED } from '../../support/seeds.ts';

/** Distinct values that a careless comparison would confuse. The first is the initial value. */
const VALUES: readonly unknown[] = [null, 1, '1', true, [1], 0, '', { a: 1 }, 'null', 1.5];
const LEVELS = new Map<Consistency, OracleModel>([
  ['sequential', 'sequential'],
  ['causal-memory', 'CM'],
  ['causal-convergence', 'CCv'],
  ['weak-causal', 'CC'],
  ['pram', 'PRAM'],
  ['writes-follow-reads', 'writes-follow-reads'],
  ['monotonic-writes', 'monotonic-writes'],
  ['monotonic-reads', 'monotonic-reads'],
  ['read-your-writes', 'read-your-writes'],
]);

interface Row {
  readonly client: number;
  readonly op: string;
  readonly key: number;
  value: unknown;
  readonly start: number;
  /** Undefined for an unknown outcome. */
  readonly end: number | undefined;
}

/** Generates overlapping operations without values. With a `minGap` of 0, those of a client may touch. */
function generateRows(random: RandomStream, names: readonly string[], minGap: number): Row[] {
  const free = [0, 0, 0];
  const [clients, keys] = [1 + random.below(3), 1 + random.below(2)];
  const maxOverlap = random.pick([0, 2]);
  return Array.from({ length: 3 + random.below(4) }, () => {
    const client = random.below(clients);
    const start = free[client]! + random.below(2);
    free[client] = start + 1 + random.below(2);
    const end = random.below(4) === 0 ? undefined : free[client] + random.below(maxOverlap + 1);
    const times = { start: 2 * start + minGap, end: end === undefined ? end : 2 * end };
    return { client, op: random.pick(names), key: random.below(keys), value: null, ...times };
  });
}

const format = (rows: readonly Row[]): string => rows.map((row) => JSON.stringify(row)).join('\n');

/** Adds an arbitrary reported order, which must never change a verdict. */
function withRandomOrder({ columns, dialect, length }: History, random: RandomStream): History {
  const place = Float64Array.from({ length }, () =>
    random.below(20) === 0 ? NaN : random.below(4),
  );
  return new History({ ...columns, place }, dialect);
}

function apply(held: unknown, { op, value }: Row): unknown {
  if (op === 'write') return value;
  if (op === 'read') return held;
  const text = typeof held === 'string' ? held : held === null ? '' : JSON.stringify(held);
  return op === 'append' ? text + (value as string) : (/^\d+$/.test(text) ? Number(text) : 0) + 1;
}

function hasOrder(left: readonly Row[], state: readonly unknown[], inRealTime: boolean): boolean {
  const isBefore = (a: Row, b: Row): boolean =>
    (a.end ?? Infinity) < b.start && (inRealTime || a.client === b.client);
  if (left.every(({ end }) => end === undefined)) return true;
  return left.some((row, at) => {
    const held = state[row.key];
    const isSeen = row.value === held || (typeof held === 'number' && row.value === String(held));
    if (left.some((other) => isBefore(other, row)) || (row.op === 'read' && !isSeen)) return false;
    return hasOrder(left.toSpliced(at, 1), state.with(row.key, apply(held, row)), inRealTime);
  });
}

/** Defines the test that compares registers of mixed values and unknown outcomes with brute force. */
export function testMixedValues(histories: number): void {
  test('every level agrees with brute force on unknown outcomes and values of mixed types', () => {
    const random = new RandomStream(`oracle ${FIRST_SEED}`, 'client order');
    let violations = 0;
    for (let round = 0; round < histories; round += 1) {
      const rows = generateRows(random, ['read', 'read', 'read', 'write', 'write', 'cas'], 0);
      const write = Int32Array.from(rows, ({ op }) =>
        op === 'read' ? NO_VALUE : random.below(VALUES.length),
      );
      const read = Int32Array.from(rows, ({ op, key }) =>
        op === 'write'
          ? NO_VALUE
          : random.pick([0, ...write.filter((value, at) => value >= 0 && rows[at]!.key === key)]),
      );
      rows.forEach((row, at) => {
        const [from, to] = [VALUES[read[at]!], VALUES[write[at]!]];
        row.value = { read: from, write: to, cas: [from, to] }[row.op];
      });
      const steps = {
        steps: rows.length,
        process: Int32Array.from(rows, ({ client }) => client),
        key: Int32Array.from(rows, ({ key }) => key),
        optional: Uint8Array.from(rows, ({ end }) => Number(end === undefined)),
        invoke: Int32Array.from(rows, ({ start }) => start),
        complete: Int32Array.from(rows, ({ end = 0 }) => end - 1),
        read,
        write,
        initial: 0,
      };
      const history = withRandomOrder(parseHistory(format(rows)).history, random);
      for (const [level, model] of LEVELS) {
        const expected = oracle(steps, model) ? 'holds' : 'violated';
        violations += Number(expected === 'violated');
        const { verdicts } = checkAll(history, {
          model: 'kv',
          initial: null,
          only: [level],
          independently: round % 2 === 0,
        });
        // A field inside a value may be the value. The oracle has the default reading.
        const { verdict } = verdicts[0]!.readings?.[0] ?? verdicts[0]!;
        expect(verdict, `${level}\n${format(rows)}`).toBe(expected);
      }
    }
    expectOfSample(violations / LEVELS.size / histories).toBeGreaterThan(0.2);
    expectOfSample(violations / LEVELS.size / histories).toBeLessThan(0.8);
  });
}

/** Defines the test that compares a store with appends with brute force. */
export function testAppends(histories: number): void {
  test('a store with appends to values of any type agrees with brute force, whatever order it reports', () => {
    const random = new RandomStream(`oracle ${FIRST_SEED}`, 'appends');
    const seen = new Set<string>();
    // One of the six ways to decide is rare, so some seeds need more histories to reach it.
    for (let round = 0; round < (seen.size < 6 ? 20 : 1) * histories; round += 1) {
      const rows = generateRows(random, ['read', 'read', 'write', 'append', 'add'], 1);
      const initial = random.pick([null, 7]);
      const states: unknown[][] = [[initial], [initial]];
      for (const row of rows) {
        const past = states[row.key]!;
        const choices = {
          read: past.slice(-2),
          write: [3, '4', true],
          append: ['8', 'a'],
          add: [1],
        };
        row.value = random.pick(choices[row.op as 'read']);
        past.push(apply(past.at(-1), row));
      }
      // This keeps the history from being checked as registers or counters.
      rows.push({ client: 3, op: 'append', key: 2, value: 'z', start: 0, end: 1 });
      const history = withRandomOrder(parseHistory(format(rows)).history, random);
      const options = { model: 'kv', initial };
      const strict = check(history, options);
      const { verdicts } = checkAll(history, {
        ...options,
        only: ['sequential'],
        independently: round % 2 === 0,
      });
      for (const one of [strict, verdicts[0]!]) {
        const expected = hasOrder(rows, [initial, initial, initial], one === strict)
          ? 'holds'
          : 'violated';
        expect(one.verdict, `${one.consistency} from ${initial}\n${format(rows)}`).toBe(expected);
        seen.add(
          `${one.consistency} ${one.procedure.includes('reported') ? 'reported' : expected}`,
        );
      }
    }
    expectOfSample(seen.size).toBe(6);
  });
}
