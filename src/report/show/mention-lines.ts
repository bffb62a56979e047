import * as Kind from '../../sim/engine/event-kind.ts';
import type { TraceRow } from '../../sim/engine/trace.ts';
import { describeRow } from '../text/describe-row.ts';
import { clip, PLAIN, visible } from '../text/format.ts';
import { spansOf } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { rowContext } from './row-context.ts';

/**
 * The kinds of row to search. Sends are omitted because each one reappears as a delivery or a drop.
 */
const TELLING: ReadonlySet<number> = new Set([
  Kind.DELIVER,
  Kind.DROP,
  Kind.MARK,
  Kind.PRINT,
  Kind.INVOKE,
  Kind.COMPLETE,
]);
/** A value that occurs in more rows than this is too common to be a clue. */
const MOST_ROWS = 24;
const NEXT_ROWS = 6;

/**
 * Traces a value that the violation message quotes, such as the id of a lost job. Lists the rows
 * that mention it, and the next messages that the same nodes received.
 */
export function mentionLines(run: RecordedRun, sentence: string, width: number): string[] {
  const context = rowContext(run, spansOf(run), false);
  const lineOf = (row: TraceRow): string => {
    const time = `${(row.timeUs / 1_000_000).toFixed(3)} s`.padStart(10);
    const words = visible(describeRow(row, run.names, context).trim());
    return clip(`  ${time}  ${words}`, width, PLAIN);
  };
  const rows = tellingRows(run);
  for (const [, , word] of sentence.matchAll(/(["'`])([^"'`]{2,})\1/g)) {
    const said = rows.filter(({ payload }) => mentions(payload, word!));
    if (said.length === 0 || said.length > MOST_ROWS) continue;
    const nodes = new Set(said.map(({ node }) => node));
    const next = rows
      .slice(rows.indexOf(said.at(-1)!) + 1)
      .filter(({ kind, node }) => kind === Kind.DELIVER && nodes.has(node));
    return [
      `  Events that mention ${word!}`,
      ...said.map(lineOf),
      '  Next messages that these nodes received',
      ...next.slice(0, NEXT_ROWS).map(lineOf),
    ];
  }
  return [];
}

function tellingRows({ result: { trace } }: RecordedRun): TraceRow[] {
  const all = Array.from({ length: trace.keptRows() }, (_, index) => trace.row(index));
  return all.filter(({ kind }) => TELLING.has(kind));
}

function mentions(payload: unknown, word: string): boolean {
  if (typeof payload === 'string') return payload === word;
  if (typeof payload !== 'object' || payload === null) return false;
  return Object.values(payload).some((part) => mentions(part, word));
}
