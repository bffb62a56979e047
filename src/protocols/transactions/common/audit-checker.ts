import { type Change, initialAmount, type Kind, kindOf } from './bank.ts';

/** Difference between an audit's total and the initial total, for money and for goods. */
export type Surplus = Readonly<Record<Kind, number>>;

/**
 * Counts audits, which read several accounts. A torn audit saw only one side of a transfer, so its
 * total is wrong.
 */
export class AuditChecker {
  readonly #balance: number;
  readonly #stock: number;
  readonly #touchedMoney = new Set<string>();
  readonly #touchedGoods = new Set<string>();
  audits = 0;
  torn = 0;

  /** `balance` and `stock` are the initial amounts of each account and of the inventory. */
  constructor(balance: number, stock: number) {
    this.#balance = balance;
    this.#stock = stock;
  }

  /**
   * Records the accounts that a transaction changes. An audit must balance if it reads all of them
   * of one kind.
   */
  touches(changes: readonly Change[]): void {
    for (let i = 0; i < changes.length; i += 1) {
      const { account } = changes[i]!;
      (kindOf(account) === 'money' ? this.#touchedMoney : this.#touchedGoods).add(account);
    }
  }

  /**
   * Returns the audit's surplus, or null if it omitted a changed account of each kind and so proves
   * nothing.
   */
  audited(amounts: Readonly<Record<string, number>>): Surplus | null {
    const money = this.#computeSurplus('money', this.#touchedMoney, amounts);
    const goods = this.#computeSurplus('goods', this.#touchedGoods, amounts);
    if (money === null && goods === null) return null;
    const surplus: Surplus = { money: money ?? 0, goods: goods ?? 0 };
    this.audits += 1;
    if (surplus.money !== 0 || surplus.goods !== 0) this.torn += 1;
    return surplus;
  }

  /**
   * Returns null if the audit read no account of this kind or omitted one of the `touched`
   * accounts.
   */
  #computeSurplus(
    kind: Kind,
    touched: ReadonlySet<string>,
    amounts: Readonly<Record<string, number>>,
  ): number | null {
    const accounts = Object.keys(amounts);
    let surplus: number | null = null;
    let unread = touched.size;
    for (let i = 0; i < accounts.length; i += 1) {
      const account = accounts[i]!;
      if (kindOf(account) !== kind) continue;
      const more = amounts[account]! - initialAmount(account, this.#balance, this.#stock);
      surplus = (surplus ?? 0) + more;
      if (touched.has(account)) unread -= 1;
    }
    return unread === 0 ? surplus : null;
  }
}

/**
 * Returns true if an audit of two services finds the initial totals. The accounts at A start with
 * `balance`. Those at B, whose names end in ` at B`, start empty, and B's inventory starts with
 * `stock`.
 */
export function addsUp(
  amounts: Readonly<Record<string, number>>,
  balance: number,
  stock: number,
): boolean {
  const sums: Record<Kind, number> = { money: 0, goods: 0 };
  for (const [name, amount] of Object.entries(amounts)) {
    const atB = name.endsWith(' at B');
    const account = atB ? name.slice(0, -' at B'.length) : name;
    const kind = kindOf(account);
    // Service A has no inventory, so its values for goods are ignored.
    if (atB || kind === 'money')
      sums[kind] += amount - initialAmount(account, atB ? 0 : balance, stock);
  }
  return sums.money === 0 && sums.goods === 0;
}
