interface Write {
  readonly key: string;
  readonly atUs: number;
}

/**
 * Tracks when each row of a table was written, so that old rows can be cleaned up. Times must be
 * monotonic.
 */
export class RowAges {
  /** Ordered from oldest to newest. */
  #writes: Write[] = [];

  get size(): number {
    return this.#writes.length;
  }

  clear(): void {
    this.#writes = [];
  }

  written(key: string, nowUs: number): void {
    this.#writes.push({ key, atUs: nowUs });
  }

  /** Deletes the rows that were last written before `oldUs`. */
  clean(table: Map<string, unknown>, oldUs: number): void {
    const writes = this.#writes;
    if (writes.length === 0 || writes[0]!.atUs >= oldUs) return;
    this.#writes = writes.filter(({ atUs }) => atUs >= oldUs);
    const young = new Set(this.#writes.map(({ key }) => key));
    for (const { key } of writes) if (!young.has(key)) table.delete(key);
  }
}
