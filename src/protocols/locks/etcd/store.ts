import type { Service } from '../../consensus/raft/index.ts';

/** A key's value with etcd's numbers: all revisions are those of the whole store. */
export interface KeyValue {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly modRevision: number;
  /** Puts since the key was created, from 1. */
  readonly version: number;
  /** The lease whose end deletes the key; 0: none. */
  readonly lease: number;
  /** Its lease is over, and it stands in nobody's name: for the lock-delay, until the lease is revoked. */
  readonly lapsed?: true;
}

/** True when the key's create revision is this; 0: there is no such key. */
export interface Compare {
  readonly key: string;
  readonly createRevision: number;
}

/** One of a key's fields held against a value, for every key from `key` up to `end`; a key that is not there has 0, and no value. */
export interface FieldCompare {
  readonly key: string;
  /** Null: this key alone. */
  readonly end: string | null;
  readonly field: 'createRevision' | 'modRevision' | 'version' | 'lease' | 'value';
  readonly relation: '=' | '!=' | '<' | '>';
  readonly than: number | string;
}

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: string; readonly lease: number }
  | { readonly op: 'delete'; readonly key: string }
  /** All keys that begin with `prefix`, by create revision. */
  | { readonly op: 'range'; readonly prefix: string }
  /** As `put`; null keeps what is there. Finds the key as it was before. */
  | {
      readonly op: 'set';
      readonly key: string;
      readonly value: string | null;
      readonly lease: number | null;
    }
  /** Keys from `key` up to `end`, in their order; null: this key alone. */
  | { readonly op: 'select' | 'deleteRange'; readonly key: string; readonly end: string | null };

/** What became of a key: `before` and `after` are null where it was not there. */
export interface KeyEvent {
  readonly key: string;
  readonly revision: number;
  readonly before: KeyValue | null;
  readonly after: KeyValue | null;
}

/** What etcd's API knows: what a client may ask for. */
export type Change =
  | { readonly op: 'grant'; readonly ttlUs: number }
  /** Ends a lease, and deletes what it or its lapse has left. */
  | { readonly op: 'revoke'; readonly lease: number }
  | {
      readonly op: 'txn';
      readonly compare: readonly (Compare | FieldCompare)[];
      readonly success: readonly Operation[];
      readonly failure: readonly Operation[];
    };

/** What may stand in the log; no client asks for the latter. */
export type LoggedChange = Change | Expire;

/** Ends a lease like `revoke`, but its keys that stand first in their folder stay, lapsed. */
interface Expire {
  readonly op: 'expire';
  readonly lease: number;
}

export interface Outcome {
  readonly status: 'ok' | 'LeaseNotFound' | 'KeyNotFound';
  /** Of a txn: whether the comparisons held. */
  readonly succeeded: boolean;
  /** The store's revision afterwards. */
  readonly revision: number;
  /** The lease granted. */
  readonly lease: number;
  /** What each operation found: a range's keys, what a delete took away. */
  readonly results: readonly (readonly KeyValue[])[];
  readonly deleted: readonly string[];
}

const NONE: readonly never[] = [];

/** etcd's store: keys with revisions, and leases; a deterministic function of the changes applied. */
export class EtcdStore implements Service<LoggedChange, Outcome> {
  /** As in etcd, an empty store is at revision 1; each change that writes takes the next. */
  revision = 1;
  hash = 0;
  /** Hears of every change of a key. */
  listener: ((event: KeyEvent) => void) | null = null;
  /** Time to live by lease, µs. */
  readonly leases = new Map<number, number>();
  readonly #keys = new Map<string, KeyValue>();

  apply(change: LoggedChange, entry: { readonly index: number }): Outcome {
    switch (change.op) {
      case 'grant':
        this.leases.set(entry.index, change.ttlUs);
        this.#mix(leaseHash(entry.index));
        return this.#outcome('ok', true, NONE, NONE, entry.index);
      case 'revoke':
        return this.#end(change.lease, NONE);
      case 'expire': {
        if (!this.leases.has(change.lease)) return this.#outcome('LeaseNotFound');
        const holders = this.ownedBy(change.lease).filter((one) => this.isFirst(one));
        return this.#end(change.lease, holders);
      }
      case 'txn':
        return this.#txn(change);
    }
  }

  get(key: string): KeyValue | null {
    return this.#keys.get(key) ?? null;
  }

  /** By create revision. */
  range(prefix: string): readonly KeyValue[] {
    const found: KeyValue[] = [];
    let inOrder = true;
    for (const one of this.#keys.values()) {
      if (!one.key.startsWith(prefix)) continue;
      if (found.length > 0 && found.at(-1)!.createRevision > one.createRevision) inOrder = false;
      found.push(one);
    }
    // Keys are kept in the order of their last puts, and most are put once.
    return inOrder ? found : found.sort((a, b) => a.createRevision - b.createRevision);
  }

  /** Keys from `key` up to `end`, in their order; null: this key alone. */
  between(key: string, end: string | null): readonly KeyValue[] {
    if (end === null) return listOf(this.get(key));
    return [...this.#keys.values()]
      .filter((one) => one.key >= key && one.key < end)
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  ownedBy(lease: number): readonly KeyValue[] {
    return [...this.#keys.values()].filter((one) => one.lease === lease);
  }

  /** Whether no older key stands in the same folder: the queue of a lock is a folder, and its first key the holder's. */
  isFirst({ key, createRevision }: KeyValue): boolean {
    const folder = folderOf(key);
    for (const one of this.#keys.values())
      if (one.createRevision < createRevision && one.key.startsWith(folder)) return false;
    return true;
  }

  /** Leases that are over and have keys that still stand. */
  lapsedLeases(): ReadonlySet<number> {
    const lapsed = [...this.#keys.values()].filter((one) => one.lapsed === true);
    return new Set(lapsed.map(({ lease }) => lease));
  }

  /** `grant`, `revoke 7`, `txn`. */
  describe(change: LoggedChange): string {
    return 'lease' in change ? `${change.op} ${change.lease}` : change.op;
  }

  save(): unknown[] {
    const records: unknown[] = [['revision', this.revision]];
    for (const lease of this.leases) records.push(['lease', ...lease]);
    for (const one of this.#keys.values()) records.push(['key', one]);
    return records;
  }

  restore(records: readonly unknown[]): void {
    this.leases.clear();
    this.#keys.clear();
    this.hash = 0;
    for (const [kind, first, second] of records as readonly [string, unknown, unknown][])
      if (kind === 'revision') this.revision = first as number;
      else if (kind === 'lease') {
        this.leases.set(first as number, second as number);
        this.#mix(leaseHash(first as number));
      } else this.#add(first as KeyValue);
  }

  /** `kept`: those of its keys that lapse instead of going with it. */
  #end(lease: number, kept: readonly KeyValue[]): Outcome {
    const gone = this.ownedBy(lease).filter((one) => !kept.includes(one));
    if (this.leases.delete(lease)) this.#mix(-leaseHash(lease));
    else if (gone.length === 0) return this.#outcome('LeaseNotFound');
    if (gone.length > 0) this.revision += 1;
    for (const one of gone) this.#delete(one);
    for (const one of kept) {
      this.#remove(one);
      this.#add({ ...one, lapsed: true });
    }
    const deleted = gone.map(({ key }) => key);
    return this.#outcome('ok', true, NONE, deleted);
  }

  #txn({ compare, success, failure }: Change & { op: 'txn' }): Outcome {
    let succeeded = true;
    for (let at = 0; succeeded && at < compare.length; at += 1)
      succeeded = this.#holds(compare[at]!);
    const operations = succeeded ? success : failure;
    const status = this.#statusOf(operations);
    if (status !== 'ok') return this.#outcome(status);
    const revision = this.revision + 1;
    const results: (readonly KeyValue[])[] = [];
    const deleted: string[] = [];
    for (let at = 0; at < operations.length; at += 1)
      results.push(this.#perform(operations[at]!, revision, deleted));
    return this.#outcome('ok', succeeded, results, deleted);
  }

  /** Whether all that these operations need is there; a missing lease is told before a missing key. */
  #statusOf(operations: readonly Operation[]): Outcome['status'] {
    let status: Outcome['status'] = 'ok';
    for (let at = 0; at < operations.length; at += 1) {
      const operation = operations[at]!;
      if (operation.op !== 'put' && operation.op !== 'set') continue;
      const { key, value, lease } = operation;
      if (lease !== null && lease !== 0 && !this.leases.has(lease)) return 'LeaseNotFound';
      if ((value === null || lease === null) && !this.#keys.has(key)) status = 'KeyNotFound';
    }
    return status;
  }

  /** What the operation finds. One that writes takes `revision`, and adds the keys that go to `deleted`. */
  #perform(operation: Operation, revision: number, deleted: string[]): readonly KeyValue[] {
    switch (operation.op) {
      case 'range':
        return this.range(operation.prefix);
      case 'put':
        this.#put(operation.key, operation.value, operation.lease, revision);
        return NONE;
      case 'select':
        return this.between(operation.key, operation.end);
      case 'set': {
        const { key, value, lease } = operation;
        const before = this.get(key);
        this.#put(key, value ?? before!.value, lease ?? before!.lease, revision);
        return listOf(before);
      }
      case 'delete':
      case 'deleteRange': {
        const found = this.between(operation.key, operation.op === 'delete' ? null : operation.end);
        for (let at = 0; at < found.length; at += 1) {
          this.revision = revision;
          this.#delete(found[at]!);
          deleted.push(found[at]!.key);
        }
        return found;
      }
    }
  }

  #holds(compare: Compare | FieldCompare): boolean {
    if ('createRevision' in compare)
      return (this.get(compare.key)?.createRevision ?? 0) === compare.createRevision;
    const { key, end, field, relation, than } = compare;
    const found = this.between(key, end);
    const values = found.length === 0 ? [0] : found.map((one) => one[field]);
    // A key that is not there has no value that anything could be held against.
    if (field === 'value' && found.length === 0) return false;
    return values.every((value) => {
      if (relation === '=') return value === than;
      if (relation === '!=') return value !== than;
      return relation === '<' ? value < than : value > than;
    });
  }

  #put(key: string, value: string, lease: number, revision: number): void {
    this.revision = revision;
    const before = this.get(key);
    const after = {
      key,
      value,
      lease,
      createRevision: before?.createRevision ?? revision,
      modRevision: revision,
      version: (before?.version ?? 0) + 1,
    };
    if (before !== null) this.#remove(before);
    this.#add(after);
    this.listener?.({ key, revision, before, after });
  }

  /** As a change of the store's present revision. */
  #delete(before: KeyValue): void {
    this.#remove(before);
    this.listener?.({ key: before.key, revision: this.revision, before, after: null });
  }

  #add(one: KeyValue): void {
    this.#keys.set(one.key, one);
    this.#mix(keyHash(one));
  }

  #remove(one: KeyValue): void {
    this.#keys.delete(one.key);
    this.#mix(-keyHash(one));
  }

  #outcome(
    status: Outcome['status'],
    succeeded = true,
    results: Outcome['results'] = NONE,
    deleted: Outcome['deleted'] = NONE,
    lease = 0,
  ): Outcome {
    return { status, succeeded, revision: this.revision, lease, results, deleted };
  }

  #mix(change: number): void {
    this.hash = (this.hash + change) | 0;
  }
}

function listOf(one: KeyValue | null): readonly KeyValue[] {
  return one === null ? NONE : [one];
}

/** `lock/x/` of `lock/x/1a`: the contenders for one lock stand side by side. */
export function folderOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/') + 1);
}

function leaseHash(lease: number): number {
  return Math.imul(lease, 0x9e3779b1);
}

function keyHash({ key, createRevision, modRevision, lease, lapsed }: KeyValue): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = 0; at < key.length; at += 1) hash = mix(hash, key.charCodeAt(at));
  hash = mix(mix(mix(hash, createRevision), modRevision), lease);
  return lapsed === true ? mix(hash, 1) : hash;
}

/** A step of FNV-1a. */
function mix(hash: number, number: number): number {
  return Math.imul(hash ^ number, 0x01000193);
}
