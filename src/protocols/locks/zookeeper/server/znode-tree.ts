import { CHECK_INVARIANTS, invariant } from '../../../../sim/index.ts';
import type { Entry, Service } from '../../../consensus/raft/index.ts';
import { parentOf, sequenceSuffix } from '../paths.ts';
import type { Change, Operation, OperationResult, Stat, Status, Txn, TxnOutcome } from './txn.ts';
import { Znode, newFields, type Fields, type Stamp } from './znode.ts';

/** Builds a zxid as ZooKeeper does: the epoch in the upper bits and a counter in the lower 32. */
export function zxidOf(entry: Pick<Entry, 'term' | 'index'>): number {
  return entry.term * 0x1_0000_0000 + entry.index;
}

type SavedRecord = readonly [kind: string, key: unknown, value: unknown, connection?: number];

/** The undo log of a multi. Null for a single operation, which never needs a rollback. */
type Undo = (() => void)[] | null;

/** ZooKeeper's znodes and sessions, as a deterministic state machine. */
export class ZnodeTree implements Service<Txn, TxnOutcome> {
  /** The timeout of each session in µs. */
  readonly sessions = new Map<number, number>();
  /** The 32-bit sum of the hashes of all znodes and sessions. */
  hash = 0;
  /** The initial value of each sequence counter. */
  readonly #firstSequence: number;
  readonly #nodes = new Map<string, Znode>();
  /** The latest connection on which each session has written. */
  readonly #connections = new Map<number, number>();
  readonly #ephemerals = new Map<number, Set<string>>();

  constructor(firstSequence = 0) {
    this.#firstSequence = firstSequence;
    this.#add(new Znode('/', '/', newFields({ zxid: 0, timeMs: 0 }, null, 0, firstSequence)));
  }

  apply(txn: Txn, entry: Entry): TxnOutcome {
    return this.applyAt(txn, { zxid: zxidOf(entry), timeMs: Math.floor(entry.timeUs / 1_000) });
  }

  applyAt(txn: Txn, stamp: Stamp): TxnOutcome {
    if (txn.op !== 'createSession' && txn.connection !== undefined) {
      if (txn.connection < (this.#connections.get(txn.session) ?? 0))
        return rejectTxn('SessionExpired');
      if (this.sessions.has(txn.session)) this.#connections.set(txn.session, txn.connection);
    }
    switch (txn.op) {
      case 'createSession':
        this.sessions.set(stamp.zxid, txn.timeoutUs);
        this.#mix(sessionHash(stamp.zxid));
        return { ...EMPTY_OUTCOME, value: stamp.zxid };
      case 'closeSession':
        return this.#closeSession(txn.session, stamp);
      case 'sync':
        return EMPTY_OUTCOME;
      case 'multi':
        return this.#multi(txn.session, txn.ops, stamp);
      case 'create':
      case 'delete':
      case 'setData':
      case 'check':
        return this.#single(txn.session, txn, stamp);
    }
  }

  get znodeCount(): number {
    return this.#nodes.size;
  }

  /** The size of the largest table that is keyed by session. */
  get sessionCount(): number {
    return Math.max(this.sessions.size, this.#connections.size, this.#ephemerals.size);
  }

  stat(path: string): Stat | null {
    return this.#nodes.get(path)?.stat() ?? null;
  }

  /** Returns the zxid that created a znode, or null if it does not exist. */
  czxid(path: string): number | null {
    return this.#nodes.get(path)?.czxid ?? null;
  }

  data(path: string): string | null {
    return this.#nodes.get(path)?.data ?? null;
  }

  /** Returns the names of a znode's children in unspecified order, or null if it does not exist. */
  children(path: string): readonly string[] | null {
    const node = this.#nodes.get(path);
    return node === undefined ? null : [...(node.children?.keys() ?? [])];
  }

  /** Returns a znode's children by name, or null if it does not exist or never had any. */
  below(path: string): ReadonlyMap<string, Pick<Znode, 'name' | 'czxid'>> | null {
    return this.#nodes.get(path)?.children ?? null;
  }

  ephemeralsOf(session: number): readonly string[] {
    return [...(this.#ephemerals.get(session) ?? [])];
  }

  /** Returns a short label, such as `create /lock/a` or `closeSession 7`. */
  describe(txn: Txn): string {
    if ('path' in txn) return `${txn.op} ${txn.path}`;
    return txn.op === 'closeSession' ? `${txn.op} ${txn.session}` : txn.op;
  }

  save(): unknown[] {
    const nodes = [...this.#nodes].map(([path, node]) => ['node', path, node.fields]);
    const sessions = [...this.sessions].map(([id, us]) => [
      'session',
      id,
      us,
      this.#connections.get(id) ?? 0,
    ]);
    return [...sessions, ...nodes];
  }

  restore(records: readonly unknown[]): void {
    this.sessions.clear();
    this.#connections.clear();
    this.#nodes.clear();
    this.#ephemerals.clear();
    this.hash = 0;
    for (const [kind, key, value, connection = 0] of records as readonly SavedRecord[]) {
      if (kind === 'session') {
        this.sessions.set(key as number, value as number);
        this.#connections.set(key as number, connection);
        this.#mix(sessionHash(key as number));
        continue;
      }
      const path = key as string;
      const node = new Znode(path, parentOf(path), value as Fields);
      this.#add(node);
      this.#addEphemeral(path, this.ownerOf(node));
    }
    for (const node of this.#nodes.values()) if (node.path !== '/') this.#link(node);
  }

  /** Returns the session that owns a znode restored from a snapshot. */
  protected ownerOf(node: Znode): number {
    return node.ephemeralOwner;
  }

  #closeSession(session: number, stamp: Stamp): TxnOutcome {
    if (!this.sessions.delete(session)) return rejectTxn('SessionExpired');
    this.#connections.delete(session);
    this.#mix(-sessionHash(session));
    const owned = this.ephemeralsOf(session);
    for (const path of owned) this.#remove(this.#nodes.get(path)!, stamp, null);
    this.#ephemerals.delete(session);
    return { ...EMPTY_OUTCOME, changes: owned.map((path) => ({ kind: 'deleted', path })) };
  }

  #single(session: number, operation: Operation, stamp: Stamp): TxnOutcome {
    const changes: Change[] = [];
    const { status, path, stat } = this.#perform(session, operation, stamp, changes, null);
    return { status, value: path, stat, changes };
  }

  /** Applies a multi. The first failed operation rolls back the earlier ones. */
  #multi(session: number, ops: readonly Operation[], stamp: Stamp): TxnOutcome {
    const changes: Change[] = [];
    const undo: Undo = [];
    const { hash } = this;
    const results: OperationResult[] = [];
    for (const [failedIndex, operation] of ops.entries()) {
      const result = this.#perform(session, operation, stamp, changes, undo);
      results.push(result);
      if (result.status === 'ok') continue;
      for (const revert of undo.reverse()) revert();
      if (CHECK_INVARIANTS)
        invariant(this.hash === hash, 'ZooKeeper: a failed multi changes nothing');
      const value = ops.map((_, index) => {
        if (index === failedIndex) return result;
        return createFailure(index < failedIndex ? 'ok' : 'RuntimeInconsistency');
      });
      return { status: result.status, value, stat: null, changes: [] };
    }
    return { status: 'ok', value: results, stat: null, changes };
  }

  #perform(
    session: number,
    operation: Operation,
    stamp: Stamp,
    changes: Change[],
    undo: Undo,
  ): OperationResult {
    if (!this.sessions.has(session)) return createFailure('SessionExpired');
    if (operation.op === 'create') return this.#create(session, operation, stamp, changes, undo);
    const { path, version } = operation;
    const node = this.#nodes.get(path);
    if (path === '/' && operation.op === 'delete') return createFailure('BadArguments');
    if (node === undefined) return createFailure('NoNode');
    if (version !== -1 && version !== node.version) return createFailure('BadVersion');
    switch (operation.op) {
      case 'check':
        return { status: 'ok', path: null, stat: null };
      case 'setData':
        this.#change(node, node.withData(operation.data, stamp), undo);
        changes.push({ kind: 'changed', path });
        return { status: 'ok', path: null, stat: node.stat() };
      case 'delete':
        if (node.childCount > 0) return createFailure('NotEmpty');
        this.#remove(node, stamp, undo);
        changes.push({ kind: 'deleted', path });
        return { status: 'ok', path: null, stat: null };
    }
  }

  #create(
    session: number,
    operation: Operation & { op: 'create' },
    stamp: Stamp,
    changes: Change[],
    undo: Undo,
  ): OperationResult {
    const { data, ephemeral, sequential } = operation;
    if (operation.path === '/') return createFailure('NodeExists');
    const parent = this.#nodes.get(parentOf(operation.path));
    if (parent === undefined) return createFailure('NoNode');
    const path = sequential ? operation.path + sequenceSuffix(parent.creates) : operation.path;
    if (this.#nodes.has(path)) return createFailure('NodeExists');
    if (parent.ephemeralOwner !== 0) return createFailure('NoChildrenForEphemerals');
    const fields = newFields(stamp, data, ephemeral ? session : 0, this.#firstSequence);
    const node = new Znode(path, parent.path, fields);
    this.#change(parent, parent.withChild('created', stamp.zxid), undo);
    this.#attach(node);
    undo?.push(() => {
      this.#detach(node);
    });
    changes.push({ kind: 'created', path });
    return { status: 'ok', path, stat: node.stat() };
  }

  #remove(node: Znode, stamp: Stamp, undo: Undo): void {
    const parent = this.#parentOf(node);
    this.#change(parent, parent.withChild('deleted', stamp.zxid), undo);
    this.#detach(node);
    undo?.push(() => {
      this.#attach(node);
    });
  }

  /** Replaces a znode's fields and updates the hash. */
  #change(node: Znode, fields: Fields, undo: Undo): void {
    const before = node.fields;
    this.#mix(-node.hash);
    node.fields = fields;
    this.#mix(node.hash);
    undo?.push(() => {
      this.#change(node, before, null);
    });
  }

  #attach(node: Znode): void {
    this.#add(node);
    this.#link(node);
    this.#addEphemeral(node.path, node.ephemeralOwner);
  }

  #detach(node: Znode): void {
    if (CHECK_INVARIANTS)
      invariant(node.childCount === 0, 'ZooKeeper: a deleted znode has no children');
    this.#nodes.delete(node.path);
    this.#parentOf(node).children?.delete(node.name);
    this.#ephemerals.get(node.ephemeralOwner)?.delete(node.path);
    this.#mix(-node.hash);
  }

  #add(node: Znode): void {
    this.#nodes.set(node.path, node);
    this.#mix(node.hash);
  }

  #link(node: Znode): void {
    (this.#parentOf(node).children ??= new Map()).set(node.name, node);
  }

  #parentOf({ folder }: Znode): Znode {
    return this.#nodes.get(folder)!;
  }

  #addEphemeral(path: string, session: number): void {
    if (session === 0) return;
    const owned = this.#ephemerals.get(session);
    if (owned === undefined) this.#ephemerals.set(session, new Set([path]));
    else owned.add(path);
  }

  #mix(change: number): void {
    this.hash = (this.hash + change) | 0;
  }
}

const EMPTY_OUTCOME: TxnOutcome = { status: 'ok', value: null, stat: null, changes: [] };

function rejectTxn(status: Status): TxnOutcome {
  return { status, value: null, stat: null, changes: [] };
}

function createFailure(status: Status): OperationResult {
  return { status, path: null, stat: null };
}

function sessionHash(session: number): number {
  return Math.imul(session % 0x1_0000_0000, 0x9e3779b1);
}
