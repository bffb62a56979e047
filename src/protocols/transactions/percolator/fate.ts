import { addUnique, removeItem } from '../../../util/lists.ts';
import type { Lock } from './messages.ts';

interface Commit {
  readonly row: string;
  readonly commitTs: number;
}

/** What became of a transaction, from the logs of all stores. Its lists name a row once, in the order in which it came up. */
export class Fate {
  /** The how-many-th transaction that a store has heard of. */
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

  /** 0: it is not committed there. */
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

/** -1: none is about this row. */
function placeOf(items: readonly { readonly row: string }[], row: string): number {
  let at = items.length - 1;
  while (at >= 0 && items[at]!.row !== row) at -= 1;
  return at;
}
