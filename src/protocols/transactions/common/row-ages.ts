interface Write {
  readonly key: string;
  readonly atUs: number;
}

/** When the rows of a table were written, for whoever cleans it. Times are of a clock that never goes back. */
export class RowAges {
  /** The oldest first. */
  #writes: Write[] = [];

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
