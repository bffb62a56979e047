import type { Operation } from '../../../../src/history/history.ts';
import {
  endsBefore,
  hasExecution,
  hasOrder,
  isFinalRead,
  isOk,
  listOutcomes,
  listSubsets,
  range,
  select,
  spell,
  type Draw,
  type Oracle,
  type System,
} from './oracle.ts';

const BEYOND_DOUBLES = 2n ** 60n;

/**
 * Amounts are whole hundredths here. The checker sees them as decimals, small or huge, in numbers
 * or in text.
 */
function formatCents(draw: Draw, cents: bigint): unknown {
  const digits = String(cents < 0n ? -cents : cents).padStart(3, '0');
  const text = `${cents < 0n ? '-' : ''}${digits.slice(0, -2)}.${digits.slice(-2)}`;
  return digits.length > 10 || draw(4) === 0 ? text : Number(text);
}

const parseCents = (value: unknown): bigint =>
  BigInt((typeof value === 'number' ? value.toFixed(2) : (value as string)).replace('.', ''));

const drawUnit = (draw: Draw): bigint => [1n, 10n, 100n][draw(3)]!;
const drawError = (draw: Draw, odds: number): bigint =>
  draw(odds) === 0 ? BigInt(2 * draw(2) - 1) : 0n;

function startCounter(draw: Draw, marksFinal: boolean): System {
  const unit = drawUnit(draw);
  let count = [0n, 0n, 300n, BEYOND_DOUBLES][draw(4)]!;
  return {
    options: count === 0n ? {} : { initial: formatCents(draw, count) },
    request(index) {
      const amount = BigInt(draw(5) - 1) * unit;
      if (draw(index + 2) < 2)
        return { f: 'add', input: formatCents(draw, amount), apply: () => void (count += amount) };
      const isFinal = marksFinal && draw(3) > 0;
      return {
        f: 'read',
        input: null,
        isFinal,
        apply: () => formatCents(draw, count + unit * drawError(draw, 4)),
      };
    },
  };
}

/** Lists the counts that this read can return in some execution of the updates. */
function listCounts(operations: readonly Operation[], read: Operation, initial: unknown): bigint[] {
  const adds = select(operations, 'add');
  return listOutcomes(adds).flatMap((effective) =>
    listSubsets(effective)
      .filter((before) =>
        effective.every((op) =>
          before.includes(op) ? !endsBefore(read, op) : !endsBefore(op, read),
        ),
      )
      .map((before) =>
        before.reduce((sum, op) => sum + parseCents(op.input), parseCents(initial ?? 0)),
      ),
  );
}

const counterBounds: Oracle = {
  model: 'counter-bounds',
  start: (draw) => startCounter(draw, false),
  explains: (operations, { initial }) =>
    select(operations, 'read')
      .filter(isOk)
      .every((read) => {
        const [counts, seen] = [listCounts(operations, read, initial), parseCents(read.output)];
        return counts.some((count) => count <= seen) && counts.some((count) => count >= seen);
      }),
};

const eventualCounter: Oracle = {
  model: 'eventual-counter',
  start: (draw) => startCounter(draw, draw(2) === 0),
  explains(operations, { initial }) {
    const reads = select(operations, 'read').filter(isOk);
    return reads
      .filter((read) => isFinalRead(operations, read, 'add'))
      .every((read) => listCounts(operations, read, initial).includes(parseCents(read.output)));
  },
};

/**
 * Every read is a state that moving money between the accounts can reach. The starting state is
 * known or is any read.
 */
const bank: Oracle = {
  model: 'bank',
  start(draw) {
    const balances = [2n + (draw(3) === 0 ? BEYOND_DOUBLES : 0n), 2n, 1n];
    const format = (values: readonly bigint[]): unknown[] =>
      values.map((value) => formatCents(draw, value));
    const shapes = [
      (values: unknown[]): unknown => Object.fromEntries(values.entries()),
      (values: unknown[]): unknown => values.map((balance, id) => ({ id, balance })),
    ];
    return {
      options: {
        allowNegative: draw(3) === 0,
        initial: draw(2) === 0 ? format(balances) : undefined,
      },
      request() {
        const [from, to, amount] = [draw(3), draw(3), BigInt(1 + draw(2))];
        if (draw(2) === 0)
          return {
            f: 'read',
            input: null,
            apply: () => shapes[draw(2)]!(format(balances.map((one) => one + drawError(draw, 30)))),
          };
        return {
          f: 'transfer',
          input: { from, to, amount: formatCents(draw, amount) },
          apply() {
            balances[from]! -= amount;
            if (draw(10) > 0) balances[to]! += amount;
          },
        };
      },
    };
  },
  explains(operations, { initial, allowNegative }) {
    const parse = (value: unknown): bigint[] =>
      Object.values(value as Record<string, unknown>).map((one) =>
        parseCents(typeof one === 'object' ? (one as { balance: unknown }).balance : one),
      );
    const reads = select(operations, 'read')
      .filter(isOk)
      .map(({ output }) => parse(output));
    const moves = range(81).map((step) => BigInt(step - 40));
    // Any redistribution is one move from the first account to the second and one from the second
    // to the third.
    const reaches = ([a, b, c]: bigint[], goal: bigint[]): boolean =>
      (allowNegative === true || goal.every((balance) => balance >= 0n)) &&
      moves.some(
        (x) =>
          a! - x === goal[0] && moves.some((y) => b! + x - y === goal[1] && c! + y === goal[2]),
      );
    return reads.every((read) => reaches(initial === undefined ? reads[0]! : parse(initial), read));
  },
};

/** Some order of the operations respects real time, and no count decreases along it. */
const monotonic: Oracle = {
  model: 'monotonic',
  start(draw) {
    const base = draw(3) === 0 ? BEYOND_DOUBLES : 0n;
    const counts = [base, base, base];
    return {
      options: draw(3) === 0 ? { initial: base } : {},
      request() {
        const key = draw(3);
        if (draw(3) === 0)
          return { f: 'inc', input: key, apply: () => ({ [key]: spell(draw, ++counts[key]!) }) };
        const keys = range(3).filter(() => draw(4) > 0);
        return {
          f: 'read',
          input: null,
          apply: () =>
            Object.fromEntries(
              keys.map((one) => [one, spell(draw, counts[one]! + drawError(draw, 5))]),
            ),
        };
      },
    };
  },
  explains(operations, { initial }) {
    const countsOf = (op: Operation): [string, bigint][] =>
      Object.entries(op.output as Record<string, string>).map(([key, count]) => [
        key,
        BigInt(count),
      ]);
    return hasExecution(operations.filter(isOk), (next, done) => {
      const state = new Map(done.flatMap(countsOf));
      return countsOf(next).every(
        ([key, count]) => count >= (state.get(key) ?? (initial as bigint | undefined) ?? count),
      );
    });
  },
};

interface Row {
  readonly val: unknown;
  readonly sts: unknown;
}

/**
 * The rows of each read can be inserted one by one, with growing values and a clock that never goes
 * back.
 */
const monotonicRows: Oracle = {
  model: 'monotonic-rows',
  start(draw) {
    const rows: Row[] = [];
    // Strings of different lengths sort differently from their numbers.
    const base = draw(2) === 0 ? 8n : 10n ** 19n - 2n;
    return {
      request() {
        if (draw(2) === 0)
          return { f: 'read', input: null, apply: () => rows.filter(() => draw(10) > 0).reverse() };
        return {
          f: 'add',
          input: null,
          apply() {
            const next = base + BigInt(rows.length);
            rows.push({
              val: spell(draw, next + drawError(draw, 8)),
              sts: spell(draw, next + drawError(draw, 2)),
            });
            return rows.at(-1);
          },
        };
      },
    };
  },
  explains(operations) {
    const reads = select(operations, 'read').filter(isOk);
    const last = reads.at(-1);
    if (last === undefined) return true;
    const parse = (value: unknown): bigint => BigInt(value as string);
    const canInsert = (rows: readonly Row[], checksClock: boolean): boolean =>
      hasOrder(rows, (next, done) =>
        done.every(
          (row) =>
            parse(row.val) < parse(next.val) && (!checksClock || parse(row.sts) <= parse(next.sts)),
        ),
      );
    const adds = select(operations, 'add').filter(isOk);
    const isKept = ({ output }: Operation): boolean =>
      (last.output as Row[]).some(({ val }) => parse(val) === parse((output as Row).val));
    return (
      reads.every((read) => canInsert(read.output as Row[], true)) &&
      canInsert(
        adds.map(({ output }) => output as Row),
        false,
      ) &&
      adds.every((add) => !endsBefore(add, last) || isKept(add))
    );
  },
};

/** The oracle for unique IDs: no two successful operations return the same one. */
const uniqueIds: Oracle = {
  model: 'unique-ids',
  start(draw) {
    let next = draw(2) === 0 ? BEYOND_DOUBLES : 0n;
    return {
      request: () => ({
        f: 'generate',
        input: null,
        apply: () => spell(draw, draw(6) === 0 ? next : ++next),
      }),
    };
  },
  explains: (operations) =>
    hasExecution(operations.filter(isOk), (next, done) =>
      done.every(({ output }) => BigInt(output as string) !== BigInt(next.output as string)),
    ),
};

export const NUMBER_ORACLES: readonly Oracle[] = [
  counterBounds,
  eventualCounter,
  bank,
  monotonic,
  monotonicRows,
  uniqueIds,
];
