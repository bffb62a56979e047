/** The names of the built-in models, for `check()` and for the histories of simulated clients. */
export type ModelName =
  | 'register'
  | 'cas-register'
  | 'kv'
  | 'multi-register'
  | 'counter'
  | 'set'
  | 'queue'
  | 'stack'
  | 'mutex'
  | 'lock'
  | 'log'
  | 'transactions'
  | 'bank'
  | 'set-full'
  | 'broadcast'
  | 'counter-bounds'
  | 'eventual-counter'
  | 'total-queue'
  | 'at-least-once-queue'
  | 'unique-ids'
  | 'long-fork'
  | 'causal-register'
  | 'causal-reverse'
  | 'dirty-reads'
  | 'strong-reads'
  | 'sequential'
  | 'monotonic'
  | 'monotonic-rows'
  | 'kafka'
  | 'predicate-inserts'
  | 'leader';

/**
 * Describes a model that `--model` or `model:` accepts. It is plain data that the help and the
 * documentation print.
 */
export interface ModelEntry {
  readonly name: ModelName;
  readonly aliases: readonly string[];
  /**
   * Selects the check: a consistency model for a data type, an isolation level for transactions, or
   * a workload's invariants.
   */
  readonly kind: 'data type' | 'transactions' | 'workload';
  /** The operation names, as they appear in histories. */
  readonly operations: string;
  /** A short description of what must hold. */
  readonly rule: string;
}

const entry = (
  kind: ModelEntry['kind'],
  name: ModelName,
  aliases: readonly string[],
  operations: string,
  rule: string,
): ModelEntry => ({ kind, name, aliases, operations, rule });

/** All built-in models. */
export const MODEL_TABLE: readonly ModelEntry[] = [
  entry('data type', 'register', [], 'read, write', 'a read returns the latest write'),
  entry(
    'data type',
    'cas-register',
    [],
    'read, write, cas',
    'a register with compare-and-set [from to]',
  ),
  entry(
    'data type',
    'kv',
    ['store', 'kv-store'],
    'get, put, append, add, cas, delete',
    'one register per key',
  ),
  entry(
    'data type',
    'multi-register',
    [],
    'txn',
    'registers that are read and written atomically together',
  ),
  entry('data type', 'counter', [], 'add, increment, decrement, read', 'a read returns the sum'),
  entry('data type', 'set', [], 'add, remove, contains, read', 'a read returns every element'),
  entry('data type', 'queue', ['fifo-queue'], 'enqueue, dequeue, peek', 'first in, first out'),
  entry('data type', 'stack', [], 'push, pop, peek', 'last in, first out'),
  entry('data type', 'mutex', [], 'acquire, release', 'at most one holder at a time'),
  entry(
    'data type',
    'lock',
    ['fenced-lock'],
    'acquire, release',
    'a mutex that only its holder releases, with increasing fencing tokens',
  ),
  entry('data type', 'log', ['append-log'], 'append, read, length', 'a read returns every entry'),
  entry(
    'transactions',
    'transactions',
    ['list-append', 'rw-register'],
    'any, with [[f key value] ...]',
    'serializable, or the level set by --consistency',
  ),
  entry(
    'workload',
    'bank',
    [],
    'transfer, read',
    'every read has the same total, and no balance is negative',
  ),
  entry(
    'workload',
    'set-full',
    ['grow-only-set', 'g-set'],
    'add, read',
    'every acknowledged add is eventually in all reads',
  ),
  entry(
    'workload',
    'broadcast',
    [],
    'broadcast, read',
    'every acknowledged message is eventually in all reads',
  ),
  entry(
    'workload',
    'counter-bounds',
    [],
    'add, read',
    'a read lies between the acknowledged and the attempted updates',
  ),
  entry(
    'workload',
    'eventual-counter',
    ['g-counter', 'pn-counter'],
    'add, read',
    "each client's last read includes every acknowledged update",
  ),
  entry(
    'workload',
    'total-queue',
    [],
    'enqueue, dequeue, drain',
    'every element is delivered exactly once, in any order',
  ),
  entry(
    'workload',
    'at-least-once-queue',
    [],
    'enqueue, dequeue, drain',
    'every element is delivered at least once',
  ),
  entry('workload', 'unique-ids', [], 'generate', 'no ID is generated twice'),
  entry(
    'workload',
    'long-fork',
    [],
    'any, with [[r key value] ...] and single writes',
    'no two reads see two writes in opposite orders',
  ),
  entry(
    'workload',
    'causal-register',
    [],
    'read-init, write, read',
    'a client never reads an older value than one it has seen',
  ),
  entry(
    'workload',
    'causal-reverse',
    ['comments'],
    'write, read of all values',
    'a read that sees a write also sees all writes that preceded it',
  ),
  entry(
    'workload',
    'dirty-reads',
    [],
    'write to all rows, read of all rows',
    'no read returns the value of a failed write',
  ),
  entry(
    'workload',
    'strong-reads',
    ['dirty-read'],
    'write, read, strong-read',
    'final reads agree, and contain every value written or read earlier',
  ),
  entry(
    'workload',
    'sequential',
    [],
    'write k, read k of its parts, newest first',
    'a read that sees a later part also sees the earlier parts',
  ),
  entry(
    'workload',
    'monotonic',
    [],
    'inc, read of {key count}',
    'all reads fit one order in which no count decreases',
  ),
  entry(
    'workload',
    'monotonic-rows',
    [],
    'add, read of {val sts} rows',
    'values increase with their timestamps, and none is lost',
  ),
  entry(
    'workload',
    'kafka',
    [],
    'send, poll, txn, assign, subscribe, with [[send key value] [poll]]',
    'one message per offset, and none is lost, skipped or polled twice',
  ),
  entry(
    'workload',
    'predicate-inserts',
    ['adya-g2'],
    'insert [key [a b]]',
    'at most one of two conflicting inserts succeeds',
  ),
  entry('workload', 'leader', [], 'leader, of [leader term]', 'at most one leader per term'),
];

/** Finds a model by its name or an alias. */
export function findModelEntry(name: string): ModelEntry | undefined {
  const plain = name.toLowerCase().replaceAll(/[\s_]+/g, '-');
  return MODEL_TABLE.find((known) => known.name === plain || known.aliases.includes(plain));
}

/**
 * Whether the requested model is a queue or is still undetermined, so that `offer` and `poll` may
 * be renamed to queue operations.
 */
export function mayBeQueue(model: unknown): boolean {
  if (model === undefined) return true;
  return typeof model === 'string' && /enqueue/.test(findModelEntry(model)?.operations ?? '');
}

/** The comma-separated model names, for error messages. */
export const MODEL_NAMES: string = MODEL_TABLE.map((known) => known.name).join(', ');
