import type { LaneValue } from '../../protocols/index.ts';
import type { Fields, FieldsDelta } from '../../report/html/state-delta.ts';

/**
 * A persistent linked list, stored from its last item backward. Appending takes constant time and
 * leaves earlier versions intact. Null is the empty list.
 */
interface Chain {
  readonly last: LaneValue;
  readonly length: number;
  readonly before: Chain | null;
}

/** An immutable snapshot of a node's fields. Applying a delta returns a new snapshot. */
export class FieldSnapshot {
  static readonly NONE = new FieldSnapshot({}, new Map());
  readonly #plain: Fields;
  readonly #lists: ReadonlyMap<string, Chain | null>;

  private constructor(plain: Fields, lists: ReadonlyMap<string, Chain | null>) {
    this.#plain = plain;
    this.#lists = lists;
  }

  after({ set, tail, gone }: FieldsDelta): FieldSnapshot {
    if (set === undefined && tail === undefined && gone === undefined) return this;
    const plain: Record<string, LaneValue> = { ...this.#plain, ...set };
    const lists = new Map(this.#lists);
    for (const name in set) lists.delete(name);
    for (const [name, [keep, ...items]] of Object.entries(tail ?? {})) {
      const old = lists.get(name) ?? toChain(plain[name]);
      lists.set(name, appendItems(truncateChain(old, keep), items));
      plain[name] = null;
    }
    for (const name of gone ?? []) {
      Reflect.deleteProperty(plain, name);
      lists.delete(name);
    }
    return new FieldSnapshot(plain, lists);
  }

  /** Returns all fields, with lists converted to arrays. */
  fields(): Fields {
    const all: Record<string, LaneValue> = { ...this.#plain };
    for (const [name, chain] of this.#lists) all[name] = toArray(chain);
    return all;
  }
}

function toChain(value: LaneValue | undefined): Chain | null {
  return Array.isArray(value) ? appendItems(null, value as readonly LaneValue[]) : null;
}

function appendItems(chain: Chain | null, items: readonly LaneValue[]): Chain | null {
  let result = chain;
  for (const last of items) result = { last, length: (result?.length ?? 0) + 1, before: result };
  return result;
}

function truncateChain(chain: Chain | null, length: number): Chain | null {
  let result = chain;
  while (result !== null && result.length > length) result = result.before;
  return result;
}

function toArray(chain: Chain | null): LaneValue[] {
  const items = new Array<LaneValue>(chain?.length ?? 0);
  for (let at = chain; at !== null; at = at.before) items[at.length - 1] = at.last;
  return items;
}
