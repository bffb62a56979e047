/** How many spans there are by some time, and how long they are, in µs; those that have not ended count up to it. */
export interface SpanMeasures {
  readonly count: number;
  readonly maxUs: number;
  /** Rounded; 0 when there is none. */
  readonly meanUs: number;
}

/** What is kept of spans that have ended. */
export class EndedSpans {
  #count = 0;
  #totalUs = 0;
  maxUs = 0;

  add(spanUs: number): void {
    this.#count += 1;
    this.#totalUs += spanUs;
    this.maxUs = Math.max(this.maxUs, spanUs);
  }

  /** `openUs`: how long each has lasted that goes on. */
  measureWith(openUs: readonly number[]): SpanMeasures {
    const count = this.#count + openUs.length;
    let totalUs = this.#totalUs;
    let { maxUs } = this;
    for (const us of openUs) {
      totalUs += us;
      maxUs = Math.max(maxUs, us);
    }
    return { count, maxUs, meanUs: count === 0 ? 0 : Math.round(totalUs / count) };
  }
}

/** Spans of virtual time, by name. */
export class Spans {
  readonly #open = new Map<string, number>();
  readonly #ended = new EndedSpans();

  /** The longest of those that have ended. */
  get maxUs(): number {
    return this.#ended.maxUs;
  }

  /** Whether any span is open: a key need not be made to end one that cannot be. */
  get isAnyOpen(): boolean {
    return this.#open.size > 0;
  }

  /** Begins the span `key`; one that is open goes on. */
  begin(key: string, nowUs: number): void {
    if (!this.#open.has(key)) this.#open.set(key, nowUs);
  }

  /** Ends the span `key`, if it is open. */
  end(key: string, nowUs: number): void {
    const sinceUs = this.#open.get(key);
    if (sinceUs === undefined) return;
    this.#open.delete(key);
    this.#ended.add(nowUs - sinceUs);
  }

  /** `isOpen`: whether a span that nobody has ended still goes on; what a crash took away does not. */
  measure(nowUs: number, isOpen: (key: string) => boolean = () => true): SpanMeasures {
    const openUs: number[] = [];
    for (const [key, sinceUs] of this.#open) if (isOpen(key)) openUs.push(nowUs - sinceUs);
    return this.#ended.measureWith(openUs);
  }

  /** These were cut short, and are no spans of their kind. */
  forget(isMeant: (key: string) => boolean): void {
    for (const key of this.#open.keys()) if (isMeant(key)) this.#open.delete(key);
  }
}
