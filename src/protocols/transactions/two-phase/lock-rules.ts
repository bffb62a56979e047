import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import type { Judge } from '../../kit/judge.ts';
import type { ParticipantRecord } from './records.ts';
import type { ResourceManager } from './resource-manager.ts';

interface Prepared {
  readonly gid: string;
  readonly rows: readonly string[];
}

/** Checks that a prepared branch holds its row locks until the decision, even across restarts. */
export class LockRules {
  readonly #judge: Judge;
  /**
   * Prepared branches of each resource manager. The lists are short, because each branch locks
   * rows.
   */
  readonly prepared = new Map<NodeId, Prepared[]>();

  constructor(judge: Judge) {
    this.#judge = judge;
  }

  #of(node: NodeId): Prepared[] {
    const known = this.prepared.get(node);
    if (known !== undefined) return known;
    const branches: Prepared[] = [];
    this.prepared.set(node, branches);
    return branches;
  }

  logged(node: NodeId, record: ParticipantRecord): void {
    if (record.kind === 'prepared') {
      const branches = this.#of(node);
      const at = placeOf(branches, record.gid);
      if (at < 0) branches.push(record);
      else branches[at] = record;
    } else if (record.kind !== 'precommit') this.ended(node, record.gid);
  }

  reread(node: NodeId, records: readonly ParticipantRecord[]): void {
    this.#of(node).length = 0;
    for (const record of records) this.logged(node, record);
  }

  ended(node: NodeId, gid: string): void {
    const branches = this.#of(node);
    const at = placeOf(branches, gid);
    if (at >= 0) branches.splice(at, 1);
  }

  /** Returns true if this branch is prepared and waiting for its decision. */
  isPrepared(node: NodeId, gid: string): boolean {
    const branches = this.prepared.get(node);
    return branches !== undefined && placeOf(branches, gid) >= 0;
  }

  /** Checks that a restarted resource manager has restored the locks of its prepared branches. */
  recovered(node: NodeId, manager: ResourceManager): void {
    for (const { gid, rows } of this.#of(node))
      for (const row of rows)
        if (manager.locks.holder(row) !== gid)
          this.#judge.violated(
            'locks-kept',
            [node],
            fact`${this.#judge.name(node)} restarted without restoring the lock on row ${row} for the prepared branch ${gid}.`,
          );
  }

  /** Checks that a newly granted row is not locked by another prepared branch. */
  granted(node: NodeId, row: string, owner: string): void {
    const branches = this.#of(node);
    for (let at = 0; at < branches.length; at += 1) {
      const { gid, rows } = branches[at]!;
      if (gid !== owner && rows.includes(row))
        this.#judge.violated(
          'locks-kept',
          [node],
          fact`${owner} acquired the lock on row ${row} at ${this.#judge.name(node)} while the prepared branch ${gid} still needed it.`,
        );
    }
  }
}

/** Returns the index of the branch, or -1. */
function placeOf(branches: readonly Prepared[], gid: string): number {
  let at = branches.length - 1;
  while (at >= 0 && branches[at]!.gid !== gid) at -= 1;
  return at;
}
