import { alignLeft, getOrCreate } from '../../util/index.ts';
import { describeRow } from '../text/describe-row.ts';
import {
  wrapStrictly,
  formatCount,
  formatDuration,
  formatNumber,
  paint,
  visible,
  wrap,
  type Style,
} from '../text/format.ts';
import { createRowContext } from '../show/row-context.ts';
import { collectSpans } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { formatMetricDiff } from './metric-diff.ts';
import type { RowPair, RowStretch, RunDiff } from './run-diff.ts';
import { summarizeDiff } from './diff-summary.ts';
import { formatVerdict } from '../text/verdict-text.ts';

export interface DiffTextOptions {
  readonly style: Style;
  readonly width: number;
  /** Maximum number of side-by-side lines after the first difference. */
  readonly lines: number;
}

const MAX_SUMMARY_WIDTH = 100;
const CONTEXT_ROWS = 3;
const MAX_OPERATIONS = 12;
/** Shorter matches are likely to be coincidences. */
const MIN_STRETCH = 4;
const MAX_STRETCHES = 8;

/** Formats the output of `splitbrain diff` for two runs that differ. */
export function* formatDiff(
  a: RecordedRun,
  b: RecordedRun,
  diff: RunDiff,
  options: DiffTextOptions,
): Generator<string> {
  const { style } = options;
  yield `A  ${formatHeadline(a)}`;
  yield `B  ${formatHeadline(b)}`;
  yield '';
  for (const line of wrap(
    summarizeDiff(a.result, b.result),
    Math.min(MAX_SUMMARY_WIDTH, options.width),
    '',
  ))
    yield paint(style, 'bold', visible(line));
  yield '';
  yield* formatScheduleDiff(diff, style);
  yield* formatVerdictDiff(diff, style);
  yield* formatMetricDiff(a.result.figures, b.result.figures);
  yield* formatOperationDiff(diff, style);
  yield* new SideBySide(a, b, options).lines(diff);
  yield* formatLaterMatches(a, b, diff);
}

function formatHeadline({ result }: RecordedRun): string {
  const { scenario, seed, hash, events, virtualUs } = result;
  return `${scenario.name}   seed ${visible(seed)}   trace ${hash.slice(0, 8)}   ${formatCount(events, 'event')}   ${formatDuration(virtualUs)} virtual`;
}

function* formatScheduleDiff(diff: RunDiff, style: Style): Generator<string> {
  if (diff.scheduleOnlyA.length + diff.scheduleOnlyB.length === 0) {
    yield 'The faults are the same.';
    return;
  }
  yield 'Faults:';
  for (const line of diff.scheduleOnlyA) yield paint(style, 'red', `  - only A  ${visible(line)}`);
  for (const line of diff.scheduleOnlyB)
    yield paint(style, 'green', `  + only B  ${visible(line)}`);
}

function* formatVerdictDiff({ verdicts }: RunDiff, style: Style): Generator<string> {
  if (verdicts.length === 0) {
    yield 'The verdicts are the same.';
    return;
  }
  yield 'Verdicts:';
  for (const { property, a, b } of verdicts)
    yield paint(style, 'bold', `  ${property}   A ${formatVerdict(a)}, B ${formatVerdict(b)}`);
}

function* formatOperationDiff(diff: RunDiff, style: Style): Generator<string> {
  const { operations, operationCounts } = diff;
  const [countA, countB] = operationCounts;
  if (operations.length === 0)
    yield countA === countB
      ? 'The operations and their results are the same.'
      : `The first ${formatCount(Math.min(countA, countB), 'operation')} are the same; A has ${formatNumber(countA)}, B ${formatNumber(countB)}.`;
  else
    yield `Operations (A has ${formatNumber(countA)}, B has ${formatNumber(countB)}; ${formatCount(operations.length, 'differs', 'differ')}):`;
  for (const { operation, a, b } of operations.slice(0, MAX_OPERATIONS)) {
    yield paint(style, 'red', `  - #${operation}  ${visible(a)}`);
    yield paint(style, 'green', `  + #${operation}  ${visible(b)}`);
  }
  if (operations.length > MAX_OPERATIONS)
    yield `  (and ${formatNumber(operations.length - MAX_OPERATIONS)} more: --json lists all)`;
}

/**
 * Formats the rows of two runs side by side. Rows that differ only in their time are marked with
 * `=`.
 */
class SideBySide {
  readonly #a: RecordedRun;
  readonly #b: RecordedRun;
  readonly #options: DiffTextOptions;
  readonly #column: number;

  constructor(a: RecordedRun, b: RecordedRun, options: DiffTextOptions) {
    this.#a = a;
    this.#b = b;
    this.#options = options;
    this.#column = Math.max(30, Math.floor((options.width - 3) / 2));
  }

  *lines({ first, firstActing, equalEvents, stretches }: RunDiff): Generator<string> {
    const start = Math.max(first.a, first.b);
    const from = Math.max(0, start - CONTEXT_ROWS);
    yield '';
    yield `Identical up to event ${formatNumber(equalEvents)}. First difference:`;
    for (let index = from; index < start; index += 1)
      yield* this.#line({ a: index, b: index }, ' ');
    let left = this.#options.lines;
    for (const stretch of stretches) {
      for (const pair of pairRows(stretch)) {
        if (left === 0) break;
        left -= 1;
        const sign = pair.a < 0 ? '>' : pair.b < 0 ? '<' : stretch.equal ? '=' : '|';
        yield* this.#line(pair, sign);
      }
    }
    if (left === 0)
      yield `  (${formatCount(this.#options.lines, 'row')} shown: --lines shows more)`;
    if (firstActing === null || (firstActing.a === first.a && firstActing.b === first.b)) return;
    yield 'First difference in the behaviour of a node:';
    yield* this.#line(firstActing, '|');
  }

  *#line({ a, b }: RowPair, sign: string): Generator<string> {
    const [left, right] = [this.#cell(this.#a, a), this.#cell(this.#b, b)];
    const { style } = this.#options;
    for (let at = 0; at < Math.max(left.length, right.length); at += 1) {
      const line =
        `${alignLeft(left[at] ?? '', this.#column)} ${at === 0 ? sign : ' '} ${right[at] ?? ''}`.trimEnd();
      yield sign === '|' || sign === '<' || sign === '>' ? paint(style, 'yellow', line) : line;
    }
  }

  #cell(run: RecordedRun, index: number): string[] {
    if (index < 0) return [];
    const row = run.result.trace.row(index);
    const text = visible(describeRow(row, run.names, this.#getContext(run)));
    const time = (row.timeUs / 1_000_000).toFixed(6);
    return wrapStrictly(`${String(row.event).padStart(6)} ${time} ${text}`, this.#column);
  }

  readonly #contexts = new Map<RecordedRun, ReturnType<typeof createRowContext>>();

  #getContext(run: RecordedRun): ReturnType<typeof createRowContext> {
    return getOrCreate(this.#contexts, run, () => createRowContext(run, collectSpans(run), false));
  }
}

/** Pairs up the rows of a range. In a range that differs, one side may be longer. */
function* pairRows({ a, b }: RowStretch): Generator<RowPair> {
  const [lengthA, lengthB] = [a[1] - a[0], b[1] - b[0]];
  for (let index = 0; index < Math.max(lengthA, lengthB); index += 1)
    yield {
      a: index < lengthA ? a[0] + index : -1,
      b: index < lengthB ? b[0] + index : -1,
    };
}

/** Lists the later ranges in which the two runs match again. */
function* formatLaterMatches(a: RecordedRun, b: RecordedRun, diff: RunDiff): Generator<string> {
  const matches = diff.stretches.filter(
    (stretch) => stretch.equal && stretch.a[1] - stretch.a[0] >= MIN_STRETCH,
  );
  yield '';
  if (matches.length === 0) {
    yield 'The runs have no long matching section after that.';
    return;
  }
  const rows = matches.reduce((sum, stretch) => sum + stretch.a[1] - stretch.a[0], 0);
  yield `Later sections that match except for timing (${formatCount(rows, 'row')} in ${formatCount(matches.length, 'section')}):`;
  for (const stretch of matches.slice(0, MAX_STRETCHES)) {
    const [eventA, eventB] = [
      a.result.trace.row(stretch.a[0]),
      b.result.trace.row(stretch.b[0]),
    ].map((row) => row.event);
    yield `  ${formatCount(stretch.a[1] - stretch.a[0], 'row')} from event ${formatNumber(eventA!)} of A, ${formatNumber(eventB!)} of B`;
  }
  if (matches.length > MAX_STRETCHES)
    yield `  (and ${formatNumber(matches.length - MAX_STRETCHES)} more: --json lists all)`;
}
