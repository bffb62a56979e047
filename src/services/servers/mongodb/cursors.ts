import { MongoFailure } from './errors.ts';
import { toDocument, isDocument } from './values.ts';
import type { Document, Value } from './values.ts';

const FIRST_BATCH = 101;

/** Open cursors, from which clients fetch results in batches. */
export class Cursors {
  readonly #open = new Map<bigint, readonly Document[]>();
  #last: bigint;

  /**
   * `after` differs in each incarnation, so that a cursor ID from before a restart is not found.
   */
  constructor(after: number) {
    this.#last = BigInt(after);
  }

  /**
   * Returns the first batch, and opens a cursor for the rest. `options` may contain `batchSize` and
   * `singleBatch`.
   */
  open(namespace: string, documents: readonly Document[], options: Value = null): Document {
    const requestedSize = isDocument(options) ? options.get('batchSize') : undefined;
    const size = requestedSize === undefined ? FIRST_BATCH : Number(requestedSize);
    const isSingle = isDocument(options) && options.get('singleBatch') === true;
    let id = 0n;
    if (documents.length > size && !isSingle) {
      this.#last += 1n;
      id = this.#last;
      this.#open.set(id, documents.slice(size));
    }
    return toDocument({
      cursor: toDocument({ firstBatch: documents.slice(0, size), id, ns: namespace }),
      ok: 1,
    });
  }

  more(id: bigint, namespace: string, batchSize: number | undefined): Document {
    const rest = this.#open.get(id);
    if (rest === undefined)
      throw new MongoFailure(43, 'CursorNotFound', `cursor id ${id} not found`);
    const size = batchSize ?? rest.length;
    const isExhausted = rest.length <= size;
    if (isExhausted) this.#open.delete(id);
    else this.#open.set(id, rest.slice(size));
    return toDocument({
      cursor: toDocument({
        nextBatch: rest.slice(0, size),
        id: isExhausted ? 0n : id,
        ns: namespace,
      }),
      ok: 1,
    });
  }

  close(id: bigint): boolean {
    return this.#open.delete(id);
  }
}
