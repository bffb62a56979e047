import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import { broken } from '../../kit/judge.ts';
import { LockJudge } from '../common/index.ts';
import type { Grant } from '../common/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { RaftMonitor, ServiceMachine, initialMembership } from '../../consensus/raft/index.ts';
import type { Entry } from '../../consensus/raft/index.ts';
import type { EtcdConfig } from './config.ts';
import { Handovers } from './handovers.ts';
import { EtcdStore } from './store.ts';
import type { KeyValue, LoggedChange, Operation } from './store.ts';

/** Judges the service from the outside: a store of its own, fed by the first server that applies each change. */
export class EtcdMonitor {
  readonly judge: LockJudge;
  readonly raft: RaftMonitor;
  readonly handovers: Handovers;
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  readonly #store = new EtcdStore();
  #applied = 0;
  /** By key: when it was deleted last, or its lease ended. */
  readonly #goneUs = new Map<string, number>();
  /** By lease: the client that lives by it. */
  readonly #owners = new Map<number, NodeId>();
  /** By grant: its key and the revision that created it. */
  readonly #grants = new Map<string, { readonly path: string; readonly revision: number }>();

  constructor(
    servers: readonly NodeId[],
    config: EtcdConfig,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    nowUs: () => number,
  ) {
    const members = servers.slice(0, -1);
    this.judge = new LockJudge(nowUs, nameOf, report, config.judgeBelief, ({ id }) =>
      this.#supportEndUs(id),
    );
    this.handovers = new Handovers(config.lockDelayUs, nameOf, report);
    const initial = initialMembership(members, config.raft);
    const reference = new ServiceMachine(new EtcdStore());
    this.raft = new RaftMonitor(members, config.raft, initial, nameOf, report, nowUs, reference);
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  applied(entry: Entry, change: LoggedChange): void {
    if (entry.index <= this.#applied) return;
    this.#applied = entry.index;
    const store = this.#store;
    const keys = this.#endedBy(change);
    const holders = keys.filter((key) => store.isFirst(key));
    const { revision } = store.apply(change, entry);
    const released = change.op === 'txn';
    for (let at = 0; at < keys.length; at += 1) {
      const key = keys[at]!;
      if (store.get(key.key) === key) continue;
      const atUs = this.#nowUs();
      // A key that had lapsed was nobody's any more; only its owner's release makes its lock free before its time.
      if (key.lapsed !== true) this.#goneUs.set(key.key, atUs);
      else if (!released) continue;
      if (holders.includes(key)) this.handovers.ended({ key, atUs, revision, released });
    }
  }

  leased(lease: number, client: NodeId): void {
    this.#owners.set(lease, client);
  }

  crashed(node: NodeId): void {
    for (const [lease, client] of this.#owners) if (client === node) this.#owners.delete(lease);
    this.judge.crashed(node);
  }

  /** The longest that a client has waited, or still waits, for a lock whose holder had ended, µs. */
  handoverUs(): number {
    return this.handovers.longestByUs(this.#nowUs(), (folder, revision) =>
      this.#store
        .range(folder)
        .some(
          ({ createRevision, lease, lapsed }) =>
            createRevision <= revision && lapsed !== true && this.#owners.has(lease),
        ),
    );
  }

  /** `path`: the holder's key; `revision`: the one that created it. */
  granted(grant: Grant, path: string, revision: number): void {
    this.#grants.set(grant.id, { path, revision });
    this.handovers.granted(grant, path, revision, this.#nowUs());
    const stands = this.#stands(grant.id);
    const folder = `lock/${grant.key}/`;
    const before = this.#store.range(folder)[0];
    if (before !== undefined && before.createRevision < revision)
      this.#report(
        broken(
          'mutual-exclusion-grant',
          [grant.client],
          fact`${this.#nameOf(grant.client)} takes lock ${grant.key} with ${path} while ${before.key} stands before it.`,
          [fact`The lock belongs to the key with the lowest create revision.`],
        ),
      );
    if (!stands) {
      const fate = this.#store.get(path)?.lapsed === true ? 'has lapsed' : 'is not there any more';
      this.#report(
        broken(
          'grant-has-key',
          [grant.client],
          fact`${this.#nameOf(grant.client)} takes lock ${grant.key} with ${path}, which ${fate}.`,
          [fact`Its lease had ended before the lock was granted.`],
        ),
      );
    }
    this.judge.granted(grant, stands);
  }

  /** The keys that a change may delete, or let lapse. */
  #endedBy(change: LoggedChange): readonly KeyValue[] {
    switch (change.op) {
      case 'grant':
        return [];
      case 'revoke':
      case 'expire':
        return this.#store.ownedBy(change.lease);
      case 'txn':
        return this.#deletedBy(change.failure, this.#deletedBy(change.success, []));
    }
  }

  /** Adds the keys that these operations would delete to `keys`. */
  #deletedBy(operations: readonly Operation[], keys: KeyValue[]): KeyValue[] {
    for (let at = 0; at < operations.length; at += 1) {
      const operation = operations[at]!;
      const key = operation.op === 'delete' ? this.#store.get(operation.key) : null;
      if (key !== null) keys.push(key);
    }
    return keys;
  }

  /** When the service had ended a grant; null while it stands. */
  #supportEndUs(id: string): number | null {
    return this.#stands(id) ? null : (this.#goneUs.get(this.#grants.get(id)!.path) ?? 0);
  }

  /** A lapsed key keeps others away, and is nobody's. */
  #stands(id: string): boolean {
    const { path, revision } = this.#grants.get(id)!;
    const key = this.#store.get(path);
    return key?.createRevision === revision && key.lapsed !== true;
  }
}
