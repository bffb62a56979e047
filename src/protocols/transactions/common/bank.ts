import type { NodeId } from '../../../sim/engine/env.ts';
import type { RandomStream } from '../../../sim/engine/random.ts';

/** One row changed: the account (money) or store (goods) and by how much. Units: coins or pieces, whole numbers. */
export interface Change {
  readonly account: string;
  readonly delta: number;
}

export const MERCHANT = 'merchant';
const STOCK = 'stock';
const SOLD = 'sold';

/** What is conserved by itself: goods are not money. */
export type Kind = 'money' | 'goods';

export function kindOf(account: string): Kind {
  return account === STOCK || account === SOLD ? 'goods' : 'money';
}

/** An amount of each kind. */
export type Sums = Record<Kind, number>;

export function addTo(sums: Sums, account: string, amount: number): void {
  if (kindOf(account) === 'money') sums.money += amount;
  else sums.goods += amount;
}

/** What these changes move of each kind. */
export function sumsOf(changes: readonly Change[]): Sums {
  const sums: Sums = { money: 0, goods: 0 };
  for (const { account, delta } of changes) addTo(sums, account, delta);
  return sums;
}

/** Rows exist from the start: every account with `balance`, the store with `stock`, nothing sold. */
export function initialAmount(account: string, balance: number, stock: number): number {
  if (account === STOCK) return stock;
  return account === SOLD ? 0 : balance;
}

/** Which of `owners` owns the row: neighbours in the alphabet are with different owners. */
export function ownerOf(account: string, owners: readonly NodeId[]): NodeId {
  let sum = 0;
  for (let at = 0; at < account.length; at += 1) sum += account.charCodeAt(at);
  return owners[sum % owners.length]!;
}

/** What an audit reads: the accounts of its list, or without one that of its key. */
export function auditedAccounts(key: string, value: unknown): string[] {
  return Array.isArray(value) ? value.map(String) : [key];
}

/** The changes to the rows of one owner. */
export interface Share {
  readonly node: NodeId;
  readonly changes: readonly Change[];
}

/** The changes by whose rows they touch, in the order in which the owners come up. */
export function sharesOf(changes: readonly Change[], owners: readonly NodeId[]): readonly Share[] {
  const shares: { readonly node: NodeId; readonly changes: Change[] }[] = [];
  for (const change of changes) {
    const node = ownerOf(change.account, owners);
    const share = shares.find((entry) => entry.node === node);
    if (share === undefined) shares.push({ node, changes: [change] });
    else share.changes.push(change);
  }
  return shares;
}

/**
 * The changes of a business operation, or null when `f` or its value is no such thing. `twoBooks`: payer and payee are in
 * two books of accounts, where one name means two rows.
 */
export function changesOf(
  f: string,
  key: string,
  value: unknown,
  twoBooks = false,
): readonly Change[] | null {
  const asked = (value ?? {}) as { to?: unknown; amount?: unknown; price?: unknown };
  if (f === 'transfer' && typeof asked.to === 'string' && isAmount(asked.amount))
    return asked.to === key && !twoBooks
      ? null
      : [
          { account: key, delta: -asked.amount },
          { account: asked.to, delta: asked.amount },
        ];
  if (f === 'order' && isAmount(asked.price) && key !== MERCHANT)
    return [
      { account: key, delta: -asked.price },
      { account: MERCHANT, delta: asked.price },
      { account: STOCK, delta: -1 },
      { account: SOLD, delta: 1 },
    ];
  return null;
}

function isAmount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0;
}

/** Workload values for {@link changesOf}; `audit` gets all accounts. */
export function bankValueFor(
  f: string,
  key: string,
  keys: readonly string[],
  stream: RandomStream,
): unknown {
  if (f === 'transfer') {
    const others = keys.filter((other) => other !== key);
    return {
      to: others.length === 0 ? MERCHANT : stream.pick(others),
      amount: 1 + stream.below(20),
    };
  }
  if (f === 'order') return { price: 1 + stream.below(10) };
  return f === 'audit' ? [...keys, MERCHANT] : null;
}
