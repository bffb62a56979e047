/** A table on top of the rows of a checkpoint, which it shares so that a restart need not copy them. */
export class LayeredMap<V> {
  base: ReadonlyMap<string, V> | undefined;
  /** The rows written since the checkpoint. */
  recent: Map<string, V> = new Map();

  constructor(base?: ReadonlyMap<string, V>) {
    this.base = base;
  }

  get(key: string): V | undefined {
    return this.recent.get(key) ?? this.base?.get(key);
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  set(key: string, value: V): void {
    this.recent.set(key, value);
  }

  delete(key: string): void {
    if (this.base?.has(key) === true) {
      this.recent = this.toMap();
      this.base = undefined;
    }
    this.recent.delete(key);
  }

  toMap(): Map<string, V> {
    const rows = new Map(this.base);
    for (const [key, value] of this.recent) rows.set(key, value);
    return rows;
  }
}
