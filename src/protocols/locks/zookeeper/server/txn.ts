/**
 * One change to the tree, alone or in a multi. Version -1 matches any version. Paths are absolute,
 * and a sequential create appends ten digits.
 */
export type Operation =
  | {
      readonly op: 'create';
      readonly path: string;
      readonly ephemeral: boolean;
      readonly sequential: boolean;
      readonly data: string | null;
    }
  | { readonly op: 'delete'; readonly path: string; readonly version: number }
  | {
      readonly op: 'setData';
      readonly path: string;
      readonly data: string | null;
      readonly version: number;
    }
  /** Only valid in a multi. It changes nothing, but fails the multi if the version differs. */
  | { readonly op: 'check'; readonly path: string; readonly version: number };

/** A transaction in the log. `session` sent the request and must be alive when it is applied. */
export type Txn = TxnBody & {
  /** The client's connection number. Once a later connection has written, this one cannot. */
  readonly connection?: number;
};

type TxnBody =
  | { readonly op: 'createSession'; readonly timeoutUs: number }
  | { readonly op: 'closeSession'; readonly session: number }
  /**
   * Changes nothing, and responds after all earlier transactions. Real ZooKeeper does not log it.
   */
  | { readonly op: 'sync'; readonly session: number }
  /** Applies all operations atomically, at one zxid. */
  | { readonly op: 'multi'; readonly session: number; readonly ops: readonly Operation[] }
  | (Operation & { readonly session: number });

/** A znode's Stat, with ZooKeeper's field names. Times are ms on the leader's wall clock. */
export interface Stat {
  /** The zxid that created the znode. */
  readonly czxid: number;
  /** The zxid that last changed its data. */
  readonly mzxid: number;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  /** The number of changes to its children (creates and deletes). */
  readonly cversion: number;
  /** The number of ACL changes. ACLs are not modeled. */
  readonly aversion: 0;
  /** The session that owns an ephemeral znode, or 0 for a persistent one. */
  readonly ephemeralOwner: number;
  readonly dataLength: number;
  readonly numChildren: number;
  /** The zxid that last changed its children. */
  readonly pzxid: number;
}

/** ZooKeeper's error codes. */
export type Status =
  | 'ok'
  | 'NoNode'
  | 'NodeExists'
  | 'BadVersion'
  | 'NotEmpty'
  | 'NoChildrenForEphemerals'
  | 'BadArguments'
  | 'SessionExpired'
  /** The status of the operations in a multi that follow the failed one. */
  | 'RuntimeInconsistency';

/** The result of one operation in a multi. */
export interface OperationResult {
  readonly status: Status;
  /** The path that was created. */
  readonly path: string | null;
  /** The Stat of the znode that was created or set. */
  readonly stat: Stat | null;
}

export interface Change {
  readonly kind: 'created' | 'deleted' | 'changed';
  readonly path: string;
}

export interface TxnOutcome {
  /** For a multi, the status of the operation that failed. */
  readonly status: Status;
  /** The created path, the new session id, or the results of a multi. */
  readonly value: string | number | readonly OperationResult[] | null;
  readonly stat: Stat | null;
  readonly changes: readonly Change[];
}
