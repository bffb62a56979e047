/** What a key holds. Values are never changed in place: they lie in the append-only file and in messages. */
export type Value = string | ListValue | SortedSetValue | HashValue | SetValue | StreamValue;

interface ListValue {
  readonly kind: 'list';
  /** Never empty: the key goes with the last one. */
  readonly items: readonly string[];
}

export interface SortedSetValue {
  readonly kind: 'sorted-set';
  /** By score, then by member; never empty. */
  readonly members: readonly (readonly [member: string, score: number])[];
}

export interface HashValue {
  readonly kind: 'hash';
  /** In the order in which they came; never empty. */
  readonly fields: readonly (readonly [field: string, value: string])[];
}

interface SetValue {
  readonly kind: 'set';
  /** In the order in which they came; never empty. */
  readonly members: readonly string[];
}

export interface StreamValue {
  readonly kind: 'stream';
  /** By their ids. */
  readonly entries: readonly StreamEntry[];
  readonly last: StreamId;
  /** How many there ever were. */
  readonly added: number;
  readonly deleted: StreamId;
  readonly groups: readonly StreamGroup[];
}

/** `<ms>-<seq>`, as numbers: beyond 2^53 they are rounded. */
export type StreamId = readonly [ms: number, seq: number];

export interface StreamEntry {
  readonly id: StreamId;
  /** Fields and values in turn. */
  readonly words: readonly string[];
}

export interface StreamGroup {
  readonly name: string;
  /** The last entry that was given out. */
  readonly last: StreamId;
  /** How many entries were given out; null: nobody knows. */
  readonly read: number | null;
  readonly consumers: readonly { readonly name: string; readonly seenMs: number }[];
  /** Given out and not acknowledged, by their ids. */
  readonly pending: readonly PendingEntry[];
}

export interface PendingEntry {
  readonly id: StreamId;
  readonly consumer: string;
  readonly deliveredMs: number;
  readonly deliveries: number;
}

export interface StoredValue {
  readonly value: Value;
  /** Wall clock milliseconds at which the key is gone; null: it has no time to live. */
  readonly deadlineMs: number | null;
}

/** The items of a list; null for another type. */
export function listItems(value: Value): readonly string[] | null {
  return typeof value === 'object' && value.kind === 'list' ? value.items : null;
}

/** A value for people: a string as it is, a list as `[a b]`, a sorted set as `{a:1 b:2}`; words cut to `width`. */
export function shown(value: Value, width = Infinity): string {
  if (typeof value === 'string') return value.slice(0, width);
  const cut = (word: string): string => word.slice(0, width);
  switch (value.kind) {
    case 'list':
      return `[${value.items.map(cut).join(' ')}]`;
    case 'sorted-set':
      return `{${value.members.map(([member, score]) => `${cut(member)}:${score}`).join(' ')}}`;
    case 'hash':
      return `{${value.fields.map(([field, text]) => `${cut(field)}=${cut(text)}`).join(' ')}}`;
    case 'set':
      return `{${value.members.map(cut).join(' ')}}`;
    case 'stream':
      return `[${value.entries.map(({ id, words }) => `${id.join('-')}:${words.map(cut).join(' ')}`).join(', ')}]`;
  }
}

/** All words that a value has. */
export function wordsOf(value: Value): readonly string[] {
  if (typeof value === 'string') return [value];
  switch (value.kind) {
    case 'list':
      return value.items;
    case 'sorted-set':
      return value.members.map(([member]) => member);
    case 'hash':
      return value.fields.flat();
    case 'set':
      return value.members;
    case 'stream':
      return value.entries.flatMap(({ words }) => words);
  }
}
