import type { Change } from '../common/bank.ts';
import type { Image, ServiceRecord } from './records.ts';
import { StepStore } from './step-store.ts';

/**
 * Account store that undoes a step by restoring before images, like the undo log of Seata's AT
 * mode.
 */
export class UndoImageStore extends StepStore {
  /** Returns the undo log for a step that is about to run. */
  createImages(changes: readonly Change[]): readonly Image[] {
    return changes.map(({ account, delta }) => {
      const before = this.amount(account);
      return { account, before, after: before + delta };
    });
  }

  /**
   * Returns a row that no longer matches the step's after image, or null. Undoing the step would
   * lose another transaction's write to that row.
   */
  findDirtyRow(key: string): string | null {
    const known = this.fence.get(key);
    if (known?.kind !== 'acted') return null;
    const dirty = known.images.find(({ account, after }) => this.amount(account) !== after);
    return dirty?.account ?? null;
  }

  protected override change({ kind, images }: ServiceRecord): void {
    for (const { account, before, after } of images)
      this.amounts.set(account, kind === 'acted' ? after : before);
  }
}
