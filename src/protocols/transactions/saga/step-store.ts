import { type Change, initialAmount } from '../common/bank.ts';
import type { ServiceRecord, StepState } from './records.ts';

/**
 * A service's in-memory accounts and fence table. An action takes effect and is visible
 * immediately. The fence table makes actions and compensations idempotent, and blocks an action
 * that was already rejected or compensated.
 */
export class StepStore {
  readonly amounts = new Map<string, number>();
  readonly fence = new Map<string, ServiceRecord>();
  readonly #balance: number;
  readonly #stock: number;

  constructor(balance: number, stock: number) {
    this.#balance = balance;
    this.#stock = stock;
  }

  amount(account: string): number {
    return this.amounts.get(account) ?? this.initial(account);
  }

  /** Returns an account's initial amount. */
  initial(account: string): number {
    return initialAmount(account, this.#balance, this.#stock);
  }

  /** Returns the fence state that an action must write, or null if it is a duplicate. */
  act(key: string, changes: readonly Change[]): StepState | null {
    const known = this.fence.get(key)?.kind;
    if (known !== undefined && this.fencesRepeats()) return null;
    return this.hasFunds(changes) ? 'acted' : 'refused';
  }

  /**
   * Returns the fence state that a compensation must write, or null. A step that never ran is
   * marked as rejected.
   */
  compensate(key: string): StepState | null {
    const known = this.fence.get(key)?.kind;
    if (known === 'acted' || !this.fencesRepeats()) return 'compensated';
    return known === undefined ? 'refused' : null;
  }

  protected fencesRepeats(): boolean {
    return true;
  }

  protected hasFunds(changes: readonly Change[]): boolean {
    return changes.every(({ account, delta }) => delta >= 0 || this.amount(account) + delta >= 0);
  }

  /** Applies a log record. */
  redo(record: ServiceRecord): void {
    this.fence.set(record.key, record);
    if (record.kind !== 'refused') this.change(record);
  }

  /** Applies a step's changes to the accounts, or reverses them. */
  protected change({ kind, changes }: ServiceRecord): void {
    const sign = kind === 'acted' ? 1 : -1;
    for (const { account, delta } of changes)
      this.amounts.set(account, this.amount(account) + sign * delta);
  }
}
