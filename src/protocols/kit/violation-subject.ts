/** What a violation is about. Reports follow it back through the run. */
export type ViolationSubject =
  | { readonly kind: 'entry'; readonly index: number }
  | { readonly kind: 'election'; readonly term: number }
  | { readonly kind: 'lock'; readonly key: string }
  | { readonly kind: 'transaction'; readonly id: string }
  | { readonly kind: 'operations'; readonly indexes: readonly number[] };
