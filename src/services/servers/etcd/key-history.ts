import type { KeyEvent, KeyValue } from '../../../protocols/locks/etcd/index.ts';

/** All that ever became of the keys, as a member has applied it: etcd keeps it until somebody compacts it. */
export class KeyHistory {
  readonly #events: KeyEvent[] = [];

  add(event: KeyEvent): void {
    this.#events.push(event);
  }

  get length(): number {
    return this.#events.length;
  }

  /** From the `at`-th on. */
  from(at: number): readonly KeyEvent[] {
    return this.#events.slice(at);
  }

  since(revision: number): readonly KeyEvent[] {
    return this.#events.filter((event) => event.revision >= revision);
  }

  /** Keys as they were at an earlier revision. */
  between(revision: number, key: string, end: string | null): readonly KeyValue[] {
    const keys = new Map<string, KeyValue | null>();
    for (const event of this.#events)
      if (event.revision <= revision && isIn(event.key, key, end)) keys.set(event.key, event.after);
    return [...keys.values()]
      .filter((one) => one !== null)
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }
}

export function isIn(key: string, from: string, end: string | null): boolean {
  return end === null ? key === from : key >= from && key < end;
}
