/** Reads the counter of a key on behalf of a lock holder. */
export interface ResourceRead {
  readonly type: 'ResourceRead';
  readonly key: string;
  /** The fencing token of the grant, or null if the lock issues none. */
  readonly token: number | null;
  /** The id of the grant. */
  readonly grant: string;
}

export interface ResourceWrite {
  readonly type: 'ResourceWrite';
  readonly key: string;
  readonly value: number;
  readonly token: number | null;
  readonly grant: string;
}

export interface ResourceReply {
  readonly type: 'ResourceReply';
  /** `stale` means that the resource has already seen a higher token. */
  readonly status: 'ok' | 'stale';
  readonly value: number;
}

export const resourceMessageTypes: readonly string[] = [
  'ResourceRead',
  'ResourceWrite',
  'ResourceReply',
];
