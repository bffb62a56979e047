import { aboutTransaction } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import type { ViolationReporter } from '../../kit/violations.ts';
import type { BranchGhost } from './ghost.ts';
import type { ParticipantRecord } from './records.ts';
import type { ResourceManager } from './resource-manager.ts';

interface Prepared {
  readonly gid: string;
  readonly rows: readonly string[];
}

/** Checks that a prepared branch holds its row locks until the decision, even across restarts. */
export class LockInvariants {
  readonly #reporter: ViolationReporter;
  /**
   * Prepared branches of each resource manager. The lists are short, because each branch locks
   * rows.
   */
  readonly prepared = new Map<NodeId, Prepared[]>();

  constructor(reporter: ViolationReporter) {
    this.#reporter = reporter;
  }

  #getBranches(node: NodeId): Prepared[] {
    const known = this.prepared.get(node);
    if (known !== undefined) return known;
    const branches: Prepared[] = [];
    this.prepared.set(node, branches);
    return branches;
  }

  logged(node: NodeId, record: ParticipantRecord): void {
    if (record.kind === 'prepared') {
      const branches = this.#getBranches(node);
      const i = indexOfBranch(branches, record.gid);
      if (i < 0) branches.push(record);
      else branches[i] = record;
    } else if (record.kind !== 'precommit') this.ended(node, record.gid);
  }

  reread(node: NodeId, records: readonly ParticipantRecord[]): void {
    this.#getBranches(node).length = 0;
    for (const record of records) this.logged(node, record);
  }

  ended(node: NodeId, gid: string): void {
    const branches = this.#getBranches(node);
    const i = indexOfBranch(branches, gid);
    if (i >= 0) branches.splice(i, 1);
  }

  /** Returns true if this branch is prepared and waiting for its decision. */
  isPrepared(node: NodeId, gid: string): boolean {
    const branches = this.prepared.get(node);
    return branches !== undefined && indexOfBranch(branches, gid) >= 0;
  }

  /** Checks that a restarted resource manager has restored the locks of its prepared branches. */
  recovered(node: NodeId, manager: ResourceManager): void {
    for (const { gid, rows } of this.#getBranches(node))
      for (const row of rows)
        if (manager.locks.holder(row) !== gid)
          this.#reporter.violated(
            'locks-kept',
            [node],
            aboutTransaction(
              gid,
              fact`${this.#reporter.name(node)} restarted without restoring the lock on row ${row} for the prepared branch ${gid}.`,
            ),
          );
  }

  /** Checks a branch that votes to commit. */
  checkLockedInTime(gid: string, { node, lockedLate }: BranchGhost): void {
    if (lockedLate)
      this.#reporter.violated(
        'two-phase-locking',
        [node],
        aboutTransaction(
          gid,
          fact`${this.#reporter.name(node)} voted to commit ${gid}, but took its locks again after the coordinator had accepted its work.`,
        ),
        [fact`Other transactions may have changed the rows since ${gid} first read them.`],
      );
  }

  /** Checks that a newly granted row is not locked by another prepared branch. */
  granted(node: NodeId, row: string, owner: string): void {
    const branches = this.#getBranches(node);
    for (let i = 0; i < branches.length; i += 1) {
      const { gid, rows } = branches[i]!;
      if (gid !== owner && rows.includes(row))
        this.#reporter.violated(
          'locks-kept',
          [node],
          aboutTransaction(
            gid,
            fact`${owner} acquired the lock on row ${row} at ${this.#reporter.name(node)} while the prepared branch ${gid} still needed it.`,
          ),
        );
    }
  }
}

/** Returns the index of the branch, or -1. */
function indexOfBranch(branches: readonly Prepared[], gid: string): number {
  let i = branches.length - 1;
  while (i >= 0 && branches[i]!.gid !== gid) i -= 1;
  return i;
}
