// The one table of consistency and isolation levels. Every list of levels is derived from it.

import { CheckError } from '../../check-error.ts';

export type HistoryKind = 'operations' | 'transactions';

interface Level {
  readonly aliases: readonly string[];
  /** The next weaker levels, by their definitions. */
  readonly implies: readonly Consistency[];
  /** The levels of the other family that it also implies in a history of transactions. */
  readonly impliesForTransactions?: readonly Consistency[];
  readonly appliesTo: HistoryKind | 'both';
  /** The order of operations that the level depends on, besides that of their values. */
  readonly order: 'real-time' | 'session' | 'none';
  readonly description: string;
}

const TABLE = [
  {
    name: 'linearizable',
    aliases: ['linearizability'],
    implies: ['sequential', 'quiescent-convergence'],
    appliesTo: 'operations',
    order: 'real-time',
    description:
      'Each operation appears to take effect atomically, at one point between its invocation and its response.',
  },
  {
    name: 'sequential',
    aliases: ['sequential-consistency'],
    implies: ['causal-memory', 'causal-convergence'],
    impliesForTransactions: ['strong-session-serializable'],
    appliesTo: 'both',
    order: 'session',
    description:
      "All operations have one order that respects each client's order. Reads may be stale.",
  },
  {
    name: 'causal-memory',
    aliases: ['cm'],
    implies: ['weak-causal', 'pram', 'writes-follow-reads'],
    appliesTo: 'operations',
    order: 'session',
    description: 'Reads respect causal order. Clients may order concurrent writes differently.',
  },
  {
    name: 'causal-convergence',
    aliases: ['ccv', 'causal+'],
    implies: ['weak-causal', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'],
    appliesTo: 'both',
    order: 'session',
    description: 'Reads respect causal order, and all clients see one order of all writes.',
  },
  // All causal models imply this one, so a history that violates it is not causal in any sense.
  {
    name: 'weak-causal',
    aliases: ['causal', 'cc'],
    implies: ['read-your-writes'],
    appliesTo: 'both',
    order: 'session',
    description: 'Reads respect causal order. A client may alternate between concurrent writes.',
  },
  {
    name: 'pram',
    aliases: ['pipelined-memory', 'fifo'],
    implies: ['read-your-writes', 'monotonic-reads', 'monotonic-writes'],
    appliesTo: 'operations',
    order: 'session',
    description: "Each client's writes are seen in the order in which it made them.",
  },
  {
    name: 'writes-follow-reads',
    aliases: ['wfr'],
    implies: [],
    appliesTo: 'operations',
    order: 'session',
    description: "A client that sees a write also sees what the write's client had read.",
  },
  {
    name: 'monotonic-writes',
    aliases: ['mw'],
    implies: [],
    appliesTo: 'operations',
    order: 'session',
    description: 'A client that sees a write also sees the earlier writes of the same client.',
  },
  {
    name: 'monotonic-reads',
    aliases: ['mr'],
    implies: [],
    appliesTo: 'operations',
    order: 'session',
    description: 'A client never sees an older state than before.',
  },
  {
    name: 'read-your-writes',
    aliases: ['ryw'],
    implies: [],
    appliesTo: 'operations',
    order: 'session',
    description: 'A client sees its own writes.',
  },
  {
    name: 'quiescent-convergence',
    aliases: ['convergence', 'convergent'],
    implies: [],
    appliesTo: 'operations',
    order: 'real-time',
    description: 'All reads agree once writes stop.',
  },
  {
    name: 'strict-serializable',
    aliases: ['strict-serializability', 'strong-serializable'],
    implies: ['strong-session-serializable', 'strong-snapshot-isolation'],
    appliesTo: 'transactions',
    order: 'real-time',
    description: 'Transactions have one serial order that respects real time.',
  },
  {
    name: 'strong-session-serializable',
    aliases: [],
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    impliesForTransactions: ['sequential'],
    appliesTo: 'transactions',
    order: 'session',
    description: "Transactions have one serial order that respects each client's order.",
  },
  {
    name: 'serializable',
    aliases: ['serializability', 'pl-3'],
    implies: ['repeatable-read', 'snapshot-isolation'],
    appliesTo: 'transactions',
    order: 'none',
    description: 'Transactions have one serial order.',
  },
  {
    name: 'repeatable-read',
    aliases: ['pl-2.99'],
    implies: ['read-atomic'],
    appliesTo: 'transactions',
    order: 'none',
    description: 'Transactions are serializable, except for predicate reads.',
  },
  {
    name: 'strong-snapshot-isolation',
    aliases: [],
    implies: ['strong-session-snapshot-isolation'],
    appliesTo: 'transactions',
    order: 'real-time',
    description: 'Each snapshot includes every transaction that has completed.',
  },
  {
    name: 'strong-session-snapshot-isolation',
    aliases: [],
    implies: ['snapshot-isolation'],
    impliesForTransactions: ['causal-convergence'],
    appliesTo: 'transactions',
    order: 'session',
    description: "Each snapshot includes its client's earlier transactions.",
  },
  {
    name: 'snapshot-isolation',
    aliases: ['si'],
    implies: ['read-atomic'],
    appliesTo: 'transactions',
    order: 'none',
    description: 'Transactions read from snapshots, and lose no updates.',
  },
  {
    name: 'read-atomic',
    aliases: ['ra'],
    implies: ['read-committed'],
    appliesTo: 'transactions',
    order: 'none',
    description: 'A transaction sees all writes of another, or none.',
  },
  {
    name: 'read-committed',
    aliases: ['rc', 'pl-2'],
    implies: ['read-uncommitted'],
    appliesTo: 'transactions',
    order: 'none',
    description: 'Transactions read only committed values.',
  },
  {
    name: 'read-uncommitted',
    aliases: ['ru', 'pl-1'],
    implies: [],
    appliesTo: 'transactions',
    order: 'none',
    description: 'The writes of transactions form no cycle.',
  },
] as const;

type Row = (typeof TABLE)[number];
type Names<Rows extends readonly Row[]> = { readonly [At in keyof Rows]: Rows[At]['name'] };

/** The name of a consistency model. */
export type Consistency = Row['name'];
/** The name of a consistency model, or an alias such as `causal`. */
export type ConsistencyName = Consistency | Row['aliases'][number];
export type IsolationLevel = Extract<Row, { appliesTo: 'transactions' }>['name'];

export const LEVEL_TABLE = Object.fromEntries<Level>(
  TABLE.map((row) => [row.name, row]),
) as Readonly<Record<Consistency, Level>>;

/**
 * The consistency models that `checkAll()` checks, from strongest to weakest within each family.
 */
export const CONSISTENCIES = Object.keys(LEVEL_TABLE) as unknown as Names<typeof TABLE>;
/** The levels that only transactions have, weakest first. */
export const ISOLATION_LEVELS: readonly IsolationLevel[] =
  CONSISTENCIES.filter(isIsolationLevel).reverse();

export function isConsistency(name: string): name is Consistency {
  return Object.hasOwn(LEVEL_TABLE, name);
}

/** Whether `name` is a level for single operations. */
export function isConsistencyLevel(name: string): boolean {
  return isConsistency(name) && !isIsolationLevel(name);
}

export function isIsolationLevel(level: Consistency): level is IsolationLevel {
  return !appliesTo(level, 'operations');
}

export function appliesTo(level: Consistency, kind: HistoryKind): boolean {
  return [kind, 'both'].includes(LEVEL_TABLE[level].appliesTo);
}

export function dependsOnSessions(level: Consistency): boolean {
  return LEVEL_TABLE[level].order === 'session';
}

/**
 * Resolves a name or an alias to a consistency model. It ignores case and accepts spaces or
 * underscores for hyphens.
 */
export function findConsistency(name: string): Consistency | undefined {
  const plain = name.toLowerCase().replaceAll(/[\s_]+/g, '-');
  return CONSISTENCIES.find(
    (level) => level === plain || LEVEL_TABLE[level].aliases.includes(plain),
  );
}

/** @throws CheckError if `name`, which the library's `option` has, is not a level or an alias. */
export function parseConsistency(name: unknown, option: string): Consistency {
  const level = typeof name === 'string' ? findConsistency(name) : undefined;
  if (level !== undefined) return level;
  throw new CheckError(
    {},
    `the option "${option}" contains the unknown consistency model ${JSON.stringify(name)}`,
    `one of ${CONSISTENCIES.join(', ')}`,
    'Correct the name.',
  );
}
