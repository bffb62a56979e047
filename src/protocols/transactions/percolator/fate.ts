import { addUnique, removeItem } from '../../../util/lists.ts';
import type { Lock } from './messages.ts';

interface Commit {
  readonly row: string;
  readonly commitTs: number;
}

/**
 * A transaction's locks, commits and rollbacks across the logs of all stores. Each list has a row
 * at most once, in order of first appearance.
 */
export class Fate {
  /** Position of the transaction in the order in which the stores first saw transactions. */
  readonly order: number;
  readonly locks: Lock[] = [];
  readonly commits: Commit[] = [];
  readonly rollbacks: string[] = [];

  constructor(order: number) {
    this.order = order;
  }

  lockOn(row: string): Lock | null {
    const at = placeOf(this.locks, row);
    return at < 0 ? null : this.locks[at]!;
  }

  /** Returns the commit timestamp at this row, or 0 if the transaction has not committed there. */
  commitTsAt(row: string): number {
    const at = placeOf(this.commits, row);
    return at < 0 ? 0 : this.commits[at]!.commitTs;
  }

  locked(lock: Lock): void {
    const at = placeOf(this.locks, lock.row);
    if (at < 0) this.locks.push(lock);
    else this.locks[at] = lock;
  }

  committed(commit: Commit): void {
    const at = placeOf(this.commits, commit.row);
    if (at < 0) this.commits.push(commit);
    else this.commits[at] = commit;
  }

  rolledBack(row: string): void {
    addUnique(this.rollbacks, row);
  }

  forgetCommit(row: string): void {
    const at = placeOf(this.commits, row);
    if (at >= 0) this.commits.splice(at, 1);
  }

  forgetRollback(row: string): void {
    removeItem(this.rollbacks, row);
  }
}

/** Returns the index of the item for this row, or -1. */
function placeOf(items: readonly { readonly row: string }[], row: string): number {
  let at = items.length - 1;
  while (at >= 0 && items[at]!.row !== row) at -= 1;
  return at;
}
