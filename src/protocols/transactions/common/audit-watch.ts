import { type Change, initialAmount, type Kind, kindOf } from './bank.ts';

/** How much more than there was at the beginning a reader has found, by kind; negative: less. */
export type Surplus = Readonly<Record<Kind, number>>;

/** Counts what readers of several accounts found: an audit that does not add up saw one side of a transfer and not the other. */
export class AuditWatch {
  readonly #balance: number;
  readonly #stock: number;
  readonly #touchedMoney = new Set<string>();
  readonly #touchedGoods = new Set<string>();
  audits = 0;
  torn = 0;

  /** `balance`, `stock`: what accounts and the store begin with. */
  constructor(balance: number, stock: number) {
    this.#balance = balance;
    this.#stock = stock;
  }

  /** A transaction changes these accounts: an audit must add up when it reads all of their kind. */
  touches(changes: readonly Change[]): void {
    for (let at = 0; at < changes.length; at += 1) {
      const { account } = changes[at]!;
      (kindOf(account) === 'money' ? this.#touchedMoney : this.#touchedGoods).add(account);
    }
  }

  /** Null: the audit left out an account of each kind that was ever changed, and proves nothing. */
  audited(amounts: Readonly<Record<string, number>>): Surplus | null {
    const money = this.#surplusOf('money', this.#touchedMoney, amounts);
    const goods = this.#surplusOf('goods', this.#touchedGoods, amounts);
    if (money === null && goods === null) return null;
    const surplus: Surplus = { money: money ?? 0, goods: goods ?? 0 };
    this.audits += 1;
    if (surplus.money !== 0 || surplus.goods !== 0) this.torn += 1;
    return surplus;
  }

  /** Null: no account of this kind was read, or not all that were `touched`. */
  #surplusOf(
    kind: Kind,
    touched: ReadonlySet<string>,
    amounts: Readonly<Record<string, number>>,
  ): number | null {
    const accounts = Object.keys(amounts);
    let surplus: number | null = null;
    let unread = touched.size;
    for (let at = 0; at < accounts.length; at += 1) {
      const account = accounts[at]!;
      if (kindOf(account) !== kind) continue;
      const more = amounts[account]! - initialAmount(account, this.#balance, this.#stock);
      surplus = (surplus ?? 0) + more;
      if (touched.has(account)) unread -= 1;
    }
    return unread === 0 ? surplus : null;
  }
}

/**
 * Whether a reader of two services finds as much as there was: A's accounts began with `balance`, B's (their names end in
 * ` at B`) with nothing and its store with `stock`.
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
    // A has no store: what it says of goods is no amount.
    if (atB || kind === 'money')
      sums[kind] += amount - initialAmount(account, atB ? 0 : balance, stock);
  }
  return sums.money === 0 && sums.goods === 0;
}
