import type { NodeId } from '../../../sim/engine/env.ts';
import { EndedSpans, type SpanMeasures } from '../common/spans.ts';

interface OpenSpan {
  readonly node: NodeId;
  /** A branch or a reader. */
  readonly owner: string;
  /** Null: the span is about no one row. */
  readonly row: string | null;
  readonly sinceUs: number;
}

/** Spans of virtual time in the life of branches. Few are open at once: a list finds one sooner than its name could be made. */
export class BranchSpans {
  readonly #open: OpenSpan[] = [];
  readonly #ended = new EndedSpans();

  /** The longest of those that have ended. */
  get maxUs(): number {
    return this.#ended.maxUs;
  }

  /** One that is open goes on. */
  begin(node: NodeId, owner: string, row: string | null, nowUs: number): void {
    const open = this.#open;
    for (let at = open.length - 1; at >= 0; at -= 1) {
      const span = open[at]!;
      if (span.node === node && span.owner === owner && span.row === row) return;
    }
    open.push({ node, owner, row, sinceUs: nowUs });
  }

  /** Ends the span about `row`, if it is open; null: all spans of `owner`. */
  end(node: NodeId, owner: string, row: string | null, nowUs: number): void {
    const open = this.#open;
    for (let at = open.length - 1; at >= 0; at -= 1) {
      const span = open[at]!;
      if (span.node !== node || span.owner !== owner || (row !== null && span.row !== row))
        continue;
      open.splice(at, 1);
      this.#ended.add(nowUs - span.sinceUs);
    }
  }

  /** These were cut short, and are no spans of their kind. */
  forget(node: NodeId, isMeant: (owner: string) => boolean): void {
    const open = this.#open;
    for (let at = open.length - 1; at >= 0; at -= 1)
      if (open[at]!.node === node && isMeant(open[at]!.owner)) open.splice(at, 1);
  }

  measure(nowUs: number): SpanMeasures {
    return this.#ended.measureWith(this.#open.map(({ sinceUs }) => nowUs - sinceUs));
  }
}
