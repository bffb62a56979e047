import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import { AuditWatch } from '../common/audit-watch.ts';
import type { Judge } from '../../kit/judge.ts';
import { type Kind, initialAmount, kindOf } from '../common/bank.ts';
import type { CommitConfig } from './config.ts';
import type { Branch, ResourceManager } from './resource-manager.ts';
import type { BranchWork } from './work.ts';

const KINDS: readonly Kind[] = ['money', 'goods'];

type Sums = Record<Kind, number>;

/** Amounts that a branch of a committed transaction has yet to apply. */
interface Debt extends Readonly<Sums> {
  readonly gid: string;
}

/** State of one resource manager since its last recovery. */
interface Books {
  readonly node: NodeId;
  /** Live reference to the resource manager's amounts. */
  readonly amounts: ReadonlyMap<string, number>;
  readonly branches: ReadonlyMap<string, Branch>;
  /** Difference between its current and initial totals when its last branch ended. */
  readonly drift: Sums;
  /** Pending amounts of committed branches that are prepared but not applied. */
  readonly debts: Debt[];
}

/**
 * Checks conservation after every change: the resource managers' actual amounts, plus what prepared
 * branches of committed transactions have yet to apply, must equal the initial totals.
 */
export class Ledger {
  readonly #config: CommitConfig;
  readonly #judge: Judge;
  readonly #books: Books[] = [];
  /** The work of each committed transaction. */
  readonly #committed = new Map<string, readonly BranchWork[]>();
  readonly #audits: AuditWatch;

  constructor(config: CommitConfig, judge: Judge) {
    this.#config = config;
    this.#judge = judge;
    this.#audits = new AuditWatch(config.balance, config.stock);
  }

  began(work: readonly BranchWork[]): void {
    for (let at = 0; at < work.length; at += 1) this.#audits.touches(work[at]!.changes);
  }

  recovered(node: NodeId, { amounts, branches }: ResourceManager): void {
    const books: Books = { node, amounts, branches, drift: { money: 0, goods: 0 }, debts: [] };
    const known = this.#booksOf(node);
    if (known === undefined) this.#books.push(books);
    else this.#books[this.#books.indexOf(known)] = books;
    for (const gid of branches.keys()) {
      const share = this.#committed.get(gid)?.find((work) => work.node === node);
      if (share !== undefined) this.#owe(gid, share);
    }
    this.#check(books, null);
  }

  committed(gid: string, work: readonly BranchWork[]): void {
    if (this.#committed.has(gid)) return;
    this.#committed.set(gid, work);
    for (let at = 0; at < work.length; at += 1) this.#owe(gid, work[at]!);
  }

  applied(node: NodeId, gid: string): void {
    const books = this.#booksOf(node);
    if (books === undefined) return;
    const { debts } = books;
    for (let at = debts.length - 1; at >= 0; at -= 1)
      if (debts[at]!.gid === gid) debts.splice(at, 1);
    this.#check(books, gid);
  }

  #booksOf(node: NodeId): Books | undefined {
    const all = this.#books;
    for (let at = 0; at < all.length; at += 1) if (all[at]!.node === node) return all[at];
    return undefined;
  }

  #owe(gid: string, { node, changes }: BranchWork): void {
    const books = this.#booksOf(node);
    if (books?.branches.get(gid)?.state !== 'prepared') return;
    const debt = { gid, money: 0, goods: 0 };
    for (let at = 0; at < changes.length; at += 1) {
      const { account, delta } = changes[at]!;
      add(debt, account, delta);
    }
    books.debts.push(debt);
  }

  /**
   * `changed` is the only resource manager whose amounts changed. `ended` is its ended branch, or
   * null after a recovery.
   */
  #check(changed: Books, ended: string | null): void {
    this.#count(changed, ended);
    let money = 0;
    let goods = 0;
    for (let at = 0; at < this.#books.length; at += 1) {
      const { drift, debts } = this.#books[at]!;
      money += drift.money;
      goods += drift.goods;
      for (let next = 0; next < debts.length; next += 1) {
        money += debts[next]!.money;
        goods += debts[next]!.goods;
      }
    }
    if (money !== 0) this.#notConserved('money', money, this.#when(changed.node, ended));
    if (goods !== 0) this.#notConserved('goods', goods, this.#when(changed.node, ended));
  }

  /** Recomputes the drift from the resource manager's actual amounts. */
  #count({ node, amounts, drift }: Books, ended: string | null): void {
    drift.money = 0;
    drift.goods = 0;
    amounts.forEach((amount, account) => {
      add(drift, account, amount - this.#initial(account));
      if (amount < 0)
        this.#judge.violated(
          'conservation',
          [node],
          fact`${account} is overdrawn: its balance is ${amount}.`,
          [this.#when(node, ended)],
        );
    });
  }

  #notConserved(kind: Kind, surplus: number, when: string): void {
    this.#judge.violated(
      'conservation',
      this.#books.map(({ node }) => node),
      fact`${Math.abs(surplus)} units of ${kind} were ${surplus > 0 ? 'created' : 'lost'}.`,
      [fact`Detected when ${when}.`],
    );
  }

  #when(node: NodeId, ended: string | null): string {
    const name = this.#judge.name(node);
    return ended === null ? `${name} recovered` : `${name} ended its branch of ${ended}`;
  }

  /** Checks that an audit balances if it covers every changed account of a kind. */
  audited(node: NodeId, amounts: Readonly<Record<string, number>>): void {
    const surplus = this.#audits.audited(amounts);
    if (surplus === null) return;
    for (const kind of KINDS)
      if (surplus[kind] !== 0)
        this.#judge.violated(
          'isolation',
          [node],
          fact`An audit of ${Object.keys(amounts).join(', ')} found ${Math.abs(surplus[kind])} units of ${kind} ${surplus[kind] > 0 ? 'too many' : 'too few'}.`,
          [fact`It saw only one side of a transfer.`],
        );
  }

  #initial(account: string): number {
    return initialAmount(account, this.#config.balance, this.#config.stock);
  }
}

function add(sums: Sums, account: string, amount: number): void {
  if (kindOf(account) === 'money') sums.money += amount;
  else sums.goods += amount;
}
