import type { MicroOperation, Transaction } from './transaction.ts';

/**
 * Reduces a history to the part that read uncommitted constrains. Dirty reads are allowed at that
 * level, so it drops the uncommitted transactions and all reads of their values.
 */
export function keepCommitted(all: readonly Transaction[]): readonly Transaction[] {
  const committed = all.filter(({ outcome }) => outcome === 'committed');
  if (committed.length === all.length) return all;
  const dirty = collectWrites(all.filter(({ outcome }) => outcome !== 'committed'));
  for (const [key, values] of collectWrites(committed))
    for (const value of values) dirty.get(key)?.delete(value);
  if ([...dirty.values()].every(({ size }) => size === 0)) return committed;
  // Few transactions have dirty reads, so only those are copied.
  return committed.map((transaction) =>
    transaction.steps.some((step) => readsDirty(step, dirty))
      ? { ...transaction, steps: transaction.steps.flatMap((step) => withoutDirty(step, dirty)) }
      : transaction,
  );
}

type Written = ReadonlyMap<number, Set<number>>;

function collectWrites(transactions: readonly Transaction[]): Written {
  const written = new Map<number, Set<number>>();
  for (const { steps } of transactions)
    for (const { f, key, value } of steps) {
      if (f === 'read') continue;
      const values = written.get(key);
      if (values === undefined) written.set(key, new Set([value]));
      else values.add(value);
    }
  return written;
}

function readsDirty({ f, key, value }: MicroOperation, dirty: Written): boolean {
  const values = f === 'read' ? dirty.get(key) : undefined;
  if (values === undefined) return false;
  if (typeof value === 'number') return values.has(value);
  for (let at = 0; at < value.length; at += 1) if (values.has(value[at]!)) return true;
  return false;
}

function withoutDirty(step: MicroOperation, dirty: Written): MicroOperation[] {
  const values = dirty.get(step.key);
  if (step.f !== 'read' || values === undefined) return [step];
  if (typeof step.value === 'number') return values.has(step.value) ? [] : [step];
  return [{ ...step, value: step.value.filter((element) => !values.has(element)) }];
}
