import type { Fact } from '../../util/index.ts';

/** The thing that a violation is about. Reports follow it back through the run. */
export type ViolationSubject =
  | { readonly kind: 'entry'; readonly index: number }
  | { readonly kind: 'election'; readonly term: number }
  | { readonly kind: 'lock'; readonly key: string }
  | { readonly kind: 'transaction'; readonly id: string }
  | { readonly kind: 'operations'; readonly indexes: readonly number[] };

/** The message of a violation, together with its subject. */
export interface ViolationMessage extends Fact {
  readonly subject?: ViolationSubject;
}

/** Index 0 precedes the log, so it is no subject. */
export function aboutEntry(index: number, message: Fact): ViolationMessage {
  return index > 0 ? { ...message, subject: { kind: 'entry', index } } : message;
}

export function aboutElection(term: number, message: Fact): ViolationMessage {
  return { ...message, subject: { kind: 'election', term } };
}

export function aboutLock(key: string, message: Fact): ViolationMessage {
  return { ...message, subject: { kind: 'lock', key } };
}

/** `id` is null if no single transaction is involved. */
export function aboutTransaction(id: string | null, message: Fact): ViolationMessage {
  return id === null ? message : { ...message, subject: { kind: 'transaction', id } };
}
