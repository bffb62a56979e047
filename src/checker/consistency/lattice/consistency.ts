/**
 * The consistency models for single operations, strongest first. A scenario run can be checked
 * against these.
 */
export const CONSISTENCY_LEVELS = [
  'linearizable',
  'sequential',
  'causal-memory',
  'causal-convergence',
  'weak-causal',
  'pram',
  'writes-follow-reads',
  'monotonic-writes',
  'monotonic-reads',
  'read-your-writes',
  'quiescent-convergence',
] as const;

/**
 * The consistency models that `checkAll()` checks, from strongest to weakest within each family.
 */
export const CONSISTENCIES = [
  ...CONSISTENCY_LEVELS,
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'repeatable-read',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'read-atomic',
  'read-committed',
  'read-uncommitted',
] as const;

/** The name of a consistency model. */
export type Consistency = (typeof CONSISTENCIES)[number];
export type ConsistencyLevel = (typeof CONSISTENCY_LEVELS)[number];

export function isConsistencyLevel(name: string): name is ConsistencyLevel {
  return (CONSISTENCY_LEVELS as readonly string[]).includes(name);
}

/**
 * Alternative names. Plain `causal` means weak causal consistency (CC), which all three causal
 * models imply, so a history that violates it is not causal in any sense. Causal memory (CM) and
 * causal convergence (CCv) must be requested by name. Neither implies the other.
 */
const ALIASES: Readonly<Record<string, Consistency>> = {
  linearizability: 'linearizable',
  'sequential-consistency': 'sequential',
  causal: 'weak-causal',
  cc: 'weak-causal',
  ccv: 'causal-convergence',
  'causal+': 'causal-convergence',
  cm: 'causal-memory',
  'pipelined-memory': 'pram',
  fifo: 'pram',
  ryw: 'read-your-writes',
  mr: 'monotonic-reads',
  mw: 'monotonic-writes',
  wfr: 'writes-follow-reads',
  convergence: 'quiescent-convergence',
  convergent: 'quiescent-convergence',
  'strict-serializability': 'strict-serializable',
  'strong-serializable': 'strict-serializable',
  serializability: 'serializable',
  si: 'snapshot-isolation',
  ra: 'read-atomic',
  rc: 'read-committed',
  ru: 'read-uncommitted',
  'pl-1': 'read-uncommitted',
  'pl-2': 'read-committed',
  'pl-2.99': 'repeatable-read',
  'pl-3': 'serializable',
};

/**
 * Resolves a name or an alias to a consistency model. It ignores case and accepts spaces or
 * underscores for hyphens.
 */
export function findConsistency(name: string): Consistency | undefined {
  const plain = name.toLowerCase().replaceAll(/[\s_]+/g, '-');
  return CONSISTENCIES.find((known) => known === plain) ?? ALIASES[plain];
}

/**
 * The direct implications between consistency models. They follow from the definitions: a
 * linearization respects program order, a single total order serves as every process's view and as
 * the arbitration order, and so on. Of the session guarantees, CC implies only read-your-writes,
 * because it lets a client alternate between concurrent writes.
 */
export const IMPLICATIONS: readonly (readonly [stronger: Consistency, weaker: Consistency])[] = [
  ['linearizable', 'sequential'],
  ['linearizable', 'quiescent-convergence'],
  ['sequential', 'causal-memory'],
  ['sequential', 'causal-convergence'],
  ['causal-memory', 'weak-causal'],
  ['causal-memory', 'pram'],
  ['causal-memory', 'writes-follow-reads'],
  ['causal-convergence', 'weak-causal'],
  ['causal-convergence', 'monotonic-reads'],
  ['causal-convergence', 'monotonic-writes'],
  ['causal-convergence', 'writes-follow-reads'],
  ['weak-causal', 'read-your-writes'],
  ['pram', 'read-your-writes'],
  ['pram', 'monotonic-reads'],
  ['pram', 'monotonic-writes'],
  ['strict-serializable', 'strong-session-serializable'],
  ['strict-serializable', 'strong-snapshot-isolation'],
  ['strong-session-serializable', 'serializable'],
  ['strong-session-serializable', 'strong-session-snapshot-isolation'],
  ['serializable', 'repeatable-read'],
  ['serializable', 'snapshot-isolation'],
  ['strong-snapshot-isolation', 'strong-session-snapshot-isolation'],
  ['strong-session-snapshot-isolation', 'snapshot-isolation'],
  ['snapshot-isolation', 'read-atomic'],
  ['repeatable-read', 'read-atomic'],
  ['read-atomic', 'read-committed'],
  ['read-committed', 'read-uncommitted'],
];
