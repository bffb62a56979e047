import { Collection, duplicateKeyError } from './collection.ts';
import type { WriteKey } from './collection.ts';
import { checkStorable } from './limits.ts';
import { toDocument, toKey } from './values.ts';
import type { Document, Value } from './values.ts';

/** One change, as stored in the journal. A namespace is `<database>.<collection>`. */
export type Effect =
  | { readonly op: 'create' | 'drop' | 'drop-database'; readonly namespace: string }
  | { readonly op: 'images'; readonly namespace: string; readonly isEnabled: boolean }
  | {
      readonly op: 'put';
      /** True if change streams may report the versions before and after this change. */
      readonly hasImages?: boolean;
      readonly namespace: string;
      readonly document: Document;
      readonly before: Document | null;
      /** The operators or the pipeline of an update. Absent for an insert or a replacement. */
      readonly update?: Value;
    }
  | {
      readonly op: 'remove';
      readonly hasImages?: boolean;
      readonly namespace: string;
      readonly id: string;
      readonly before: Document;
    }
  | { readonly op: 'index'; readonly namespace: string; readonly spec: Document }
  | { readonly op: 'drop-index'; readonly namespace: string; readonly name: string }
  | ({ readonly op: 'answered'; readonly session: string } & LastWrite);

/**
 * The last retryable write of a session. A retry after a lost response gets the same response and
 * is not executed again.
 */
export interface LastWrite {
  readonly number: string;
  readonly answer: Document;
}

/** Called before a write, with the keys that it touches. */
export type Guard = (namespace: string, keys: readonly WriteKey[]) => void;

const ID_INDEX = toDocument({ v: 2, key: toDocument({ _id: 1 }), name: '_id_' });

/** The collections of all databases. */
export class Store {
  readonly #collections: Map<string, Collection>;
  readonly #lastWrites: Map<string, LastWrite>;
  readonly #guard: Guard;
  #effects: Effect[] = [];

  constructor(
    collections: Iterable<readonly [string, Collection]> = [],
    lastWrites: Iterable<readonly [string, LastWrite]> = [],
    guard: Guard = () => undefined,
  ) {
    this.#collections = new Map(collections);
    this.#lastWrites = new Map(lastWrites);
    this.#guard = guard;
  }

  get namespaces(): readonly string[] {
    return [...this.#collections.keys()].sort((a, b) => (a < b ? -1 : 1));
  }

  copy(guard: Guard): Store {
    const collections = [...this.#collections].map(([name, one]) => [name, one.copy()] as const);
    return new Store(collections, this.#lastWrites, guard);
  }

  /** Returns and clears the changes made since the previous call. */
  takeEffects(): readonly Effect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  has(namespace: string): boolean {
    return this.#collections.has(namespace);
  }

  collection(namespace: string): Collection | undefined {
    return this.#collections.get(namespace);
  }

  documents(namespace: string): readonly Document[] {
    return [...(this.#collections.get(namespace)?.documents.values() ?? [])];
  }

  indexes(namespace: string): readonly Document[] {
    return [ID_INDEX, ...(this.#collections.get(namespace)?.indexes ?? [])];
  }

  holder(namespace: string, key: WriteKey): Document | string | undefined {
    return this.#collections.get(namespace)?.holder(key);
  }

  getLastWrite(session: string): LastWrite | undefined {
    return this.#lastWrites.get(session);
  }

  insert(namespace: string, document: Document): void {
    checkStorable(document);
    const existing = this.#collections.get(namespace);
    this.#guard(namespace, (existing ?? new Collection()).getWriteKeys(document));
    if (existing?.documents.has(toKey(document.get('_id'))) === true)
      throw duplicateKeyError(namespace, '_id_', ID_INDEX, document);
    existing?.check(document, namespace);
    this.run({ op: 'put', namespace, document, before: null });
  }

  replace(namespace: string, document: Document, update?: Value): void {
    checkStorable(document);
    const existing = this.#collections.get(namespace)!;
    this.#guard(namespace, existing.getWriteKeys(document));
    existing.check(document, namespace);
    const before = existing.documents.get(toKey(document.get('_id')))!;
    const { hasImages } = existing;
    this.run({
      op: 'put',
      namespace,
      document,
      before,
      hasImages,
      ...(update === undefined ? {} : { update }),
    });
  }

  remove(namespace: string, document: Document): void {
    const existing = this.#collections.get(namespace)!;
    this.#guard(namespace, existing.getWriteKeys(document));
    const id = toKey(document.get('_id'));
    this.run({ op: 'remove', namespace, id, before: document, hasImages: existing.hasImages });
  }

  /** Applies a change and records it for the journal. */
  run(effect: Effect): void {
    this.apply(effect);
    this.#effects.push(effect);
  }

  apply(effect: Effect): void {
    if (effect.op === 'answered') {
      this.#lastWrites.set(effect.session, effect);
      return;
    }
    if (effect.op === 'drop-database') return;
    if (effect.op === 'drop') {
      this.#collections.delete(effect.namespace);
      return;
    }
    const existing = this.#collections.get(effect.namespace) ?? new Collection();
    this.#collections.set(effect.namespace, existing);
    if (effect.op === 'put') existing.put(effect.document);
    else if (effect.op === 'remove') existing.remove(effect.id);
    else if (effect.op === 'images') existing.hasImages = effect.isEnabled;
    else if (effect.op === 'index') existing.addIndex(effect.spec, effect.namespace);
    else if (effect.op === 'drop-index') existing.dropIndex(effect.name);
  }
}
