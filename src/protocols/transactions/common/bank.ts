// Overview: Shared code of the distributed transaction protocols. They all run the same bank
// workload (bank.ts, bank-workload.ts), in which transfers and orders move money and goods between
// rows on different servers. The totals must be conserved, so a broken atomic commit shows up as
// money that was created or destroyed.

import type { NodeId, RandomStream } from '../../../sim/index.ts';

/**
 * A change to one row, which is an account (money) or the inventory (goods). `delta` is an integer.
 */
export interface Change {
  readonly account: string;
  readonly delta: number;
}

export const MERCHANT = 'merchant';
const STOCK = 'stock';
const SOLD = 'sold';

/** Money and goods are conserved separately. */
export type Kind = 'money' | 'goods';

export function kindOf(account: string): Kind {
  return account === STOCK || account === SOLD ? 'goods' : 'money';
}

/** A total for each kind. */
export type Sums = Record<Kind, number>;

export function addTo(sums: Sums, account: string, amount: number): void {
  if (kindOf(account) === 'money') sums.money += amount;
  else sums.goods += amount;
}

/** Returns the net change of money and of goods. */
export function sumChanges(changes: readonly Change[]): Sums {
  const sums: Sums = { money: 0, goods: 0 };
  for (const { account, delta } of changes) addTo(sums, account, delta);
  return sums;
}

/**
 * Every row exists from the start: accounts hold `balance`, the inventory holds `stock`, and
 * nothing is sold.
 */
export function initialAmount(account: string, balance: number, stock: number): number {
  if (account === STOCK) return stock;
  return account === SOLD ? 0 : balance;
}

/** Returns the server that owns the row. Alphabetically adjacent names map to different servers. */
export function findOwner(account: string, owners: readonly NodeId[]): NodeId {
  let sum = 0;
  for (let i = 0; i < account.length; i += 1) sum += account.charCodeAt(i);
  return owners[sum % owners.length]!;
}

/** Returns the accounts that an audit reads: its list, or its key if it has no list. */
export function auditedAccounts(key: string, value: unknown): string[] {
  return Array.isArray(value) ? value.map(String) : [key];
}

/** The changes to the rows of one server. */
export interface OwnerChanges {
  readonly node: NodeId;
  readonly changes: readonly Change[];
}

/** Groups the changes by owning server, in order of first appearance. */
export function groupByOwner(
  changes: readonly Change[],
  owners: readonly NodeId[],
): readonly OwnerChanges[] {
  const shares: { readonly node: NodeId; readonly changes: Change[] }[] = [];
  for (const change of changes) {
    const node = findOwner(change.account, owners);
    const share = shares.find((entry) => entry.node === node);
    if (share === undefined) shares.push({ node, changes: [change] });
    else share.changes.push(change);
  }
  return shares;
}

/**
 * Returns the row changes of an operation, or null if the operation or its value is invalid. With
 * `separateLedgers`, payer and payee are in different services, so they may have the same name.
 */
export function toRowChanges(
  f: string,
  key: string,
  value: unknown,
  separateLedgers = false,
): readonly Change[] | null {
  const fields = (value ?? {}) as { to?: unknown; amount?: unknown; price?: unknown };
  if (f === 'transfer' && typeof fields.to === 'string' && isAmount(fields.amount))
    return fields.to === key && !separateLedgers
      ? null
      : [
          { account: key, delta: -fields.amount },
          { account: fields.to, delta: fields.amount },
        ];
  if (f === 'order' && isAmount(fields.price) && key !== MERCHANT)
    return [
      { account: key, delta: -fields.price },
      { account: MERCHANT, delta: fields.price },
      { account: STOCK, delta: -1 },
      { account: SOLD, delta: 1 },
    ];
  return null;
}

/** Adds the changes with which the payer pays a fee to the merchant. */
export function withFee(changes: readonly Change[], fee: number): readonly Change[] {
  const payer = changes.find(({ delta }) => delta < 0)?.account;
  if (fee === 0 || payer === undefined || payer === MERCHANT) return changes;
  return [...changes, { account: payer, delta: -fee }, { account: MERCHANT, delta: fee }];
}

function isAmount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0;
}

/** Generates a workload value for {@link toRowChanges}. An `audit` reads all accounts. */
export function generateBankValue(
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
