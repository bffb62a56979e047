import { initialAmount } from '../../protocols/index.ts';
import type { RunHead } from '../../report/html/report-data.ts';
import type { Fields } from '../../report/html/state-delta.ts';

type Amounts = Readonly<Record<string, number>>;

/**
 * The fields in which the nodes of the bank workload report their accounts. The first two hold
 * amounts. `drift` holds changes, and `credited` the changes of accounts that start empty.
 */
export const BALANCE_FIELDS: readonly string[] = ['amounts', 'available', 'drift', 'credited'];

/** Returns the balances of the accounts that have changed on a node, and of the `others`. */
export function readBalances(
  { bank }: RunHead,
  fields: Fields,
  others: Iterable<string> = [],
): Map<string, number> {
  const field = BALANCE_FIELDS.find((name) => name in fields);
  if (bank === undefined || field === undefined) return new Map();
  const amounts = new Map(Object.entries(fields[field] as Amounts));
  const read = (account: string): number => {
    const initial = initialAmount(account, field === 'credited' ? 0 : bank.balance, bank.stock);
    const isChange = field === 'drift' || field === 'credited';
    return isChange ? initial + (amounts.get(account) ?? 0) : (amounts.get(account) ?? initial);
  };
  return new Map([...others, ...amounts.keys()].map((account) => [account, read(account)]));
}

/** Returns the amounts that a TCC service has reserved, such as `x -30`. */
export function listReservations(fields: Fields): string[] {
  return Object.values((fields['frozen'] ?? {}) as Readonly<Record<string, string[]>>).flat();
}
