import type { NodeId } from '../../../sim/engine/env.ts';
import { EndedSpans, type SpanMeasures } from '../common/spans.ts';

interface OpenSpan {
  readonly node: NodeId;
  /** The id of a branch or of a single read. */
  readonly owner: string;
  /** The row, or null if the span covers the whole branch. */
  readonly row: string | null;
  readonly sinceUs: number;
}

/**
 * Tracks spans of virtual time for branches. Few are open at once, so a linear search is faster
 * than building map keys.
 */
export class BranchSpans {
  readonly #open: OpenSpan[] = [];
  readonly #ended = new EndedSpans();

  /** Duration of the longest completed span. */
  get maxUs(): number {
    return this.#ended.maxUs;
  }

  /** Starts a span, unless it is already open. */
  begin(node: NodeId, owner: string, row: string | null, nowUs: number): void {
    const open = this.#open;
    for (let i = open.length - 1; i >= 0; i -= 1) {
      const span = open[i]!;
      if (span.node === node && span.owner === owner && span.row === row) return;
    }
    open.push({ node, owner, row, sinceUs: nowUs });
  }

  /** Ends the open span for `row`, or all spans of `owner` if `row` is null. */
  end(node: NodeId, owner: string, row: string | null, nowUs: number): void {
    const open = this.#open;
    for (let i = open.length - 1; i >= 0; i -= 1) {
      const span = open[i]!;
      if (span.node !== node || span.owner !== owner || (row !== null && span.row !== row))
        continue;
      open.splice(i, 1);
      this.#ended.add(nowUs - span.sinceUs);
    }
  }

  /** Discards the matching open spans without counting them. */
  forget(node: NodeId, matches: (owner: string) => boolean): void {
    const open = this.#open;
    for (let i = open.length - 1; i >= 0; i -= 1)
      if (open[i]!.node === node && matches(open[i]!.owner)) open.splice(i, 1);
  }

  measure(nowUs: number): SpanMeasures {
    return this.#ended.measureWith(this.#open.map(({ sinceUs }) => nowUs - sinceUs));
  }
}
