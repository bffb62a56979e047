import { type Change, withFee } from '../common/bank.ts';
import { type Saga, SagaCoordinator } from './coordinator.ts';
import { type CoordinatorRecord, type Step, stepKey } from './records.ts';

/**
 * Seata's AT mode. Each statement is a branch with an undo log of before and after images, and its
 * rows hold global locks until the transaction ends. A transaction that waits too long for a lock
 * is rolled back.
 */
export class AtCoordinator extends SagaCoordinator {
  /**
   * The transaction that holds each row's global lock. Locks are logged, so they survive a restart.
   */
  readonly #locks = new Map<string, string>();
  /** Maps each step whose locks are durable to its transaction. */
  readonly #forced = new Map<string, string>();
  protected readonly tries = new Map<string, number>();

  protected override replay(records: readonly CoordinatorRecord[]): void {
    this.#locks.clear();
    this.#forced.clear();
    this.tries.clear();
    super.replay(records);
  }

  /** Creates one branch per statement. The fee is a separate statement on the payer's row. */
  protected override order(changes: readonly Change[]): readonly Step[] {
    return super.order(withFee(changes, this.config.fee));
  }

  protected override toSteps(changes: readonly Change[]): readonly Step[] {
    return changes.flatMap((change) => super.toSteps([change]));
  }

  /**
   * Acquires the global locks before the local transaction commits. They are held until the
   * transaction ends.
   */
  protected override mayAct(saga: Saga): boolean {
    const { gid, current } = saga;
    const rows = saga.steps[current]!.changes.map(({ account }) => account);
    if (!this.config.globalLocks || this.#forced.has(stepKey(gid, current))) return true;
    if (rows.some((row) => (this.#locks.get(row) ?? gid) !== gid)) return this.conflict(saga);
    this.log.append({ kind: 'locked', gid, step: current });
    for (const row of rows) this.#locks.set(row, gid);
    this.log.force(() => {
      this.#forced.set(stepKey(gid, current), gid);
      if (this.sagas.has(gid) && saga.failed === null) this.proceed(saga);
    });
    return false;
  }

  /**
   * Handles a lock conflict by retrying under the same transaction id, up to `lockRetries` times.
   */
  protected conflict(saga: Saga): boolean {
    const { gid } = saga;
    const tries = (this.tries.get(gid) ?? 0) + 1;
    this.tries.set(gid, tries);
    if (tries > this.config.lockRetries) this.fail(saga);
    else this.env.setTimer(`lock:${gid}`, this.config.lockRetryUs);
    return false;
  }

  /** The global locks keep other transactions from spending a credit, so any step can be undone. */
  protected override isCompensatable(): boolean {
    return true;
  }

  protected override relock(saga: Saga, step: number): void {
    for (const { account } of saga.steps[step]!.changes) this.#locks.set(account, saga.gid);
    this.#forced.set(stepKey(saga.gid, step), saga.gid);
  }

  protected override timeout(purpose: string, gid: string): void {
    const saga = this.sagas.get(gid);
    if (purpose !== 'lock') super.timeout(purpose, gid);
    else if (saga?.settled === true && saga.failed === null) this.proceed(saga);
  }

  protected override released(gid: string): void {
    this.tries.delete(gid);
    for (const held of [this.#locks, this.#forced])
      for (const [name, owner] of held) if (owner === gid) held.delete(name);
  }
}
