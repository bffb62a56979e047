/**
 * Says that a client has finished with its requests, or a coordinator with its transactions, whose
 * numbers are below `before` and not in `open`. It lets a receiver forget them and still
 * recognize a copy, however late that is.
 */
export interface Watermark {
  readonly source: string;
  readonly before: number;
  readonly open: readonly number[];
}

const IDS_PER_INCARNATION = 1_000_000_000;

/** Decodes a request id, `client/token`, or a transaction id, `coordinator.incarnation.counter`. */
export function decodeId(id: string): { readonly source: string; readonly number: number } {
  const slash = id.lastIndexOf('/');
  const last = id.lastIndexOf('.');
  if (slash > last)
    return { source: id.slice(0, slash), number: Number.parseInt(id.slice(slash + 1), 10) };
  const first = id.lastIndexOf('.', last - 1);
  const number =
    Number(id.slice(first + 1, last)) * IDS_PER_INCARNATION + Number(id.slice(last + 1));
  return { source: id.slice(0, first), number };
}

/** Returns the watermark that covers the ids before `id`, except for the `open` numbers. */
export function createWatermark(id: string, open: readonly number[] = []): Watermark {
  const { source, number } = decodeId(id);
  return { source, before: number, open };
}

/** Counts the requests behind these ids. A repeated audit has several ids with one token. */
export function countRequests(ids: Iterable<string>): number {
  return new Set([...ids].map(decodeId).map(({ source, number }) => `${source}/${number}`)).size;
}

function isCovered({ before, open }: Watermark, number: number): boolean {
  return number < before && !open.includes(number);
}

/** All that a node has learned from watermarks, in one entry for each source. */
export class Watermarks {
  readonly #bySource = new Map<string, Watermark>();

  constructor(saved: readonly Watermark[] = []) {
    for (const watermark of saved) this.learn(watermark);
  }

  /** A covered id stays covered, even if its source has lost an end record and reopens it. */
  learn(watermark: Watermark | undefined): void {
    if (watermark === undefined) return;
    const known = this.#bySource.get(watermark.source) ?? watermark;
    const [older, newer] =
      known.before > watermark.before ? [watermark, known] : [known, watermark];
    const open = newer.open.filter((number) => !isCovered(older, number));
    this.#bySource.set(newer.source, { source: newer.source, before: newer.before, open });
  }

  covers(id: string): boolean {
    const { source, number } = decodeId(id);
    const watermark = this.#bySource.get(source);
    return watermark !== undefined && isCovered(watermark, number);
  }

  /** Deletes the covered ids from a table. */
  prune(table: Map<string, unknown> | Set<string>): void {
    for (const id of table.keys()) if (this.covers(id)) table.delete(id);
  }

  /** Returns the watermark of this id's source. */
  find(id: string): Watermark | undefined {
    return this.#bySource.get(decodeId(id).source);
  }

  list(): readonly Watermark[] {
    return [...this.#bySource.values()];
  }
}

/** The tokens of the requests for which a client is still waiting. */
export class OpenRequests {
  readonly tokens: Set<number> = new Set();

  /** Returns the `open` field for the request with this token. */
  listBefore(token: number): { readonly open?: readonly number[] } {
    const open = [...this.tokens].filter((other) => other < token);
    return open.length === 0 ? {} : { open };
  }
}
