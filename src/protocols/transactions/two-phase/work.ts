import type { NodeId } from '../../../sim/engine/env.ts';
import { type Change, ownerOf, type Share } from '../common/bank.ts';
import type { Begin } from './messages.ts';

/** One resource manager's part of a transaction. */
export interface BranchWork extends Share {
  readonly reads: readonly string[];
}

/**
 * A transaction's work, grouped by resource manager. Both lists are in order of first appearance.
 */
export interface SplitWork {
  readonly participants: readonly NodeId[];
  readonly work: readonly BranchWork[];
}

interface GrowingWork extends BranchWork {
  readonly changes: Change[];
  readonly reads: string[];
}

export function splitWork({ changes, reads }: Begin, managers: readonly NodeId[]): SplitWork {
  const participants: NodeId[] = [];
  const work: GrowingWork[] = [];
  const shareOf = (account: string): GrowingWork => {
    const node = ownerOf(account, managers);
    const at = participants.indexOf(node);
    if (at >= 0) return work[at]!;
    const share: GrowingWork = { node, changes: [], reads: [] };
    participants.push(node);
    work.push(share);
    return share;
  };
  for (let at = 0; at < changes.length; at += 1)
    shareOf(changes[at]!.account).changes.push(changes[at]!);
  for (let at = 0; at < reads.length; at += 1) shareOf(reads[at]!).reads.push(reads[at]!);
  return { participants, work };
}
