import { MODEL_TABLE, type Model } from '../../checker/index.ts';
import { FAIL, History } from '../../history/index.ts';
import type { CheckResult } from './check-result.ts';

const MAX_RECHECKS = 8;

/**
 * In a built-in data type with one key for each operation, an order that explains a history also
 * explains any subset of its keys. Transactions, workloads and the user's models may relate keys.
 */
export function hasIndependentKeys(model: string | Model | null): boolean {
  const entry = MODEL_TABLE.find(({ name, aliases }) =>
    [name, ...aliases].some((one) => one === model),
  );
  return entry?.kind === 'data type' && entry.name !== 'multi-register';
}

/** A checker reports one anomaly. Returns one of each other kind that it finds on the other keys. */
export function findFurtherAnomalies(
  { columns, dialect }: History,
  first: CheckResult,
  check: (rest: History) => CheckResult,
): CheckResult[] {
  const listKeys = ({ operations = [] }: CheckResult): unknown[] =>
    operations.map((index) => columns.key[index]);
  const found = [first];
  const dropped = new Set(listKeys(first));
  for (let round = 0; round < MAX_RECHECKS && dropped.size > 0; round += 1) {
    const status = columns.status.map((value, index) =>
      dropped.has(columns.key[index]) ? FAIL : value,
    );
    if (status.every((value) => value === FAIL)) break;
    const next = check(new History({ ...columns, status }, { ...dialect, casFail: 'no-effect' }));
    const keys = listKeys(next);
    if (next.verdict !== 'violated' || keys.some((key) => dropped.has(key))) break;
    for (const key of keys) dropped.add(key);
    if (found.every(({ anomaly }) => anomaly?.kind !== next.anomaly?.kind)) found.push(next);
  }
  return found.slice(1);
}
