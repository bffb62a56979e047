import { STATIC_TABLE } from './static-table.ts';

/** Names are in lower case. Names and values are latin1 strings. */
export type Header = readonly [name: string, value: string];

/** Overhead of each entry, in addition to its name and value. */
const ENTRY_BYTES = 32;

/**
 * The HPACK index space: the static table followed by the dynamic table (RFC 7541, section 2.3).
 */
export class HeaderTable {
  readonly #entries: Header[] = [];
  #bytes = 0;
  #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get limit(): number {
    return this.#limit;
  }

  set limit(limit: number) {
    this.#limit = limit;
    this.#evict();
  }

  at(index: number): Header | undefined {
    return index <= STATIC_TABLE.length
      ? STATIC_TABLE[index - 1]
      : this.#entries[index - STATIC_TABLE.length - 1];
  }

  add(header: Header): void {
    this.#entries.unshift(header);
    this.#bytes += getEntrySize(header);
    this.#evict();
  }

  /** Returns the index of an exact match, or else of a header with the same name, or else 0. */
  find([name, value]: Header): { readonly index: number; readonly isExact: boolean } {
    let named = 0;
    for (const [tableIndex, table] of [STATIC_TABLE, this.#entries].entries())
      for (const [at, [otherName, otherValue]] of table.entries()) {
        if (otherName !== name) continue;
        const index = at + 1 + tableIndex * STATIC_TABLE.length;
        if (otherValue === value) return { index, isExact: true };
        if (named === 0) named = index;
      }
    return { index: named, isExact: false };
  }

  #evict(): void {
    while (this.#bytes > this.#limit) this.#bytes -= getEntrySize(this.#entries.pop()!);
  }
}

function getEntrySize([name, value]: Header): number {
  return name.length + value.length + ENTRY_BYTES;
}
