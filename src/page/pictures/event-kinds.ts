import type { MomentKind } from './consensus/moment.ts';

/** Claims name their decisive events by these kinds, so a kind stays when its caption is reworded. */
export type PictureEventKind =
  | MomentKind
  | 'vote-refused'
  | LockEventKind
  | TransactionEventKind
  | StoreEventKind
  | LoadEventKind
  | `mark:${string}`;

type LockEventKind =
  | 'lock-requested'
  | 'lock-acquired'
  | 'lock-totals'
  | 'write'
  | 'unsafe-write'
  | 'write-rejected'
  | 'lease-expired'
  | 'vote-lost'
  | 'unconfirmed-lease-released'
  | 'longest-queue'
  | 'session-expired'
  | 'wakeup';

type TransactionEventKind =
  | 'interrupted-commit'
  | 'unsent-message'
  | 'message-lost'
  | 'audit'
  | 'transaction-totals';

type StoreEventKind =
  | `result:${Result}`
  | 'typical-write'
  | 'write-spread'
  | 'client-switch'
  | 'store-totals';

type LoadEventKind =
  | 'client-load'
  | 'server-load'
  | 'work'
  | 'overload'
  | 'backlog-peak'
  | 'backlog-drained'
  | 'first-failure'
  | 'load-totals'
  | 'cache-start'
  | 'expiry-wave'
  | 'eviction';

/** The outcome of a request, as its client knows it. */
export type Result = 'ok' | 'stale' | 'failed' | 'unknown' | 'pending';
