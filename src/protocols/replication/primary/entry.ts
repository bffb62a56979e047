/**
 * A replicated write. As in row-based replication, it holds the key's new value, not the client's
 * operation.
 */
export interface Entry {
  readonly kind: 'write';
  /** Epoch of the primary that accepted the write. */
  readonly epoch: number;
  /** The key, or null for the no-op entry that a new primary writes first. */
  readonly key: string | null;
  readonly value: unknown;
}

/** Formats an entry as `x 7`, or as `new primary` for the no-op. */
export function describeEntry({ key, value }: Entry): string {
  return key === null ? 'new primary' : `${key} ${JSON.stringify(value ?? null)}`;
}
