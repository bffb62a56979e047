import { ABSENT, FAIL, INFO, NULL_VALUE, OK, type History } from '../../../history/index.ts';
import { isPair } from '../../../util/index.ts';
import { throwInvalidValue } from '../../linearizability/compile/validate-operations.ts';
import { isFailedComparison, plainStoreDefinition } from '../../models/register.ts';
import { orderOperations } from '../program-order.ts';
import { createMemory, NO_VALUE, type Memory } from './memory.ts';

/** A history converted to register operations, or the reason why that is impossible. */
export type MemoryConversion =
  | {
      readonly kind: 'memory';
      readonly memory: Memory;
      /**
       * Compare-and-sets whose comparison failed. They constrain the state in a way that `memory`
       * cannot express.
       */
      readonly failedComparisons: readonly number[];
      /**
       * Writes that failed and must have no effect. Reading one of their values is a dirty read.
       */
      readonly failedWrites: readonly number[];
    }
  | { readonly kind: 'not a memory'; readonly reason: string };

/**
 * Converts a history of read/get, write/put, cas and delete, with or without keys, to a shared
 * memory. It drops failed operations and reads without a result. A write with an unknown outcome
 * becomes an optional step.
 * @throws CheckError if the argument of a cas is not `[from, to]`.
 */
export function toMemory(history: History): MemoryConversion {
  const { columns, dialect, values } = history;
  const roleOf = columns.functions.map((name) => plainStoreDefinition.registerFunction(name));
  const unsupported = columns.f.findIndex((f) => roleOf[f] === undefined);
  if (unsupported >= 0)
    return {
      kind: 'not a memory',
      reason: `operation "${columns.functions[columns.f[unsupported]!]!}" (#${unsupported}) is not one of ${plainStoreDefinition.functions.join(', ')}`,
    };
  const pairs = new CasPairs(history);
  const falseCode = values.intern(false);
  const failedComparisons: number[] = [];
  const failedWrites: number[] = [];
  const n = history.length;
  const rows = { read: new Int32Array(n), write: new Int32Array(n) };
  const operations = new Int32Array(n);
  let count = 0;
  for (let index = 0; index < n; index += 1) {
    const role = roleOf[columns.f[index]!]!;
    const status = columns.status[index]!;
    if (status === FAIL) {
      if (role === 'cas' && isFailedComparison(getError(history, index), dialect))
        failedComparisons.push(index);
      else if (role !== 'read') failedWrites.push(index);
      continue;
    }
    let read = NO_VALUE;
    let write = NO_VALUE;
    if (role === 'read') {
      read = columns.output[index]!;
      const unknown =
        status === INFO ||
        read === ABSENT ||
        (read === NULL_VALUE && dialect.nilRead === 'unknown');
      if (unknown) continue;
    } else if (role === 'cas') {
      if (status === OK && columns.output[index] === falseCode) {
        failedComparisons.push(index);
        continue;
      }
      [read, write] = pairs.of(index);
    } else if (role === 'write' && columns.input[index] !== ABSENT) write = columns.input[index]!;
    else write = NULL_VALUE;
    rows.read[index] = read;
    rows.write[index] = write;
    operations[count++] = index;
  }
  const order = orderOperations(history, operations.subarray(0, count));
  const initial = values.intern(dialect.initial);
  const memory = createMemory(order, { ...columns, ...rows, initial }, order.operation);
  return { kind: 'memory', memory, failedComparisons, failedWrites };
}

function getError(history: History, index: number): string | null {
  const error = history.columns.error[index]!;
  return error === 0 ? null : history.columns.errors[error]!;
}

/** Caches the decoded `[from, to]` argument of each distinct compare-and-set. */
class CasPairs {
  readonly #history: History;
  readonly #known = new Map<number, readonly [number, number]>();

  constructor(history: History) {
    this.#history = history;
  }

  of(index: number): readonly [number, number] {
    const { columns, values } = this.#history;
    const code = columns.input[index]!;
    let pair = this.#known.get(code);
    if (pair === undefined) {
      const value: unknown = values.decode(code);
      if (!isPair(value))
        throwInvalidValue(this.#history, index, '[from, to] as the argument of a cas');
      pair = [values.intern(value[0]), values.intern(value[1])];
      this.#known.set(code, pair);
    }
    return pair;
  }
}
