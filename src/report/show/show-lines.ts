// Overview: The text views of a trace for `splitbrain show`. This file lists the rows with filters,
// next to the swimlanes that `lane-board.ts` draws. `why-lines.ts` prints the causal chain of a
// row, and `chain-lines.ts` chooses the explanation for a failed test.

import { Kind, type TraceRow } from '../../sim/index.ts';
import { describeRow, getShownKind, type RowContext } from '../text/describe-row.ts';
import {
  wrapStrictly,
  formatCount,
  formatDuration,
  formatNumber,
  paint,
  visible,
  wrapAfterLabel,
  wrapEntries,
  type Style,
} from '../text/format.ts';
import { isTimelineRow, findFoldedRows } from '../text/timeline.ts';
import { Causes } from '../trace/causes.ts';
import { collectSpans } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { measureWidth } from '../../util/index.ts';
import { LaneBoard, formatLegend } from './lane-board.ts';
import { describeClock, createRowContext } from './row-context.ts';

/** The kind of the lines that show a server's new state. These lines are not trace rows. */
export const STATE_KIND = 'state';

/** Selects the rows to show. */
export interface ShowFilter {
  readonly from: number;
  readonly to: number;
  /** Node names, or null for all nodes. */
  readonly nodes: ReadonlySet<string> | null;
  /** Row kinds (`deliver`, `mark`, ..., {@link STATE_KIND}), or null for all kinds. */
  readonly kinds: ReadonlySet<string> | null;
  /** Shows only the rows caused by the operation with this history index. Null shows all rows. */
  readonly operation: number | null;
  /** Shows only the timeline: routine traffic is counted instead of listed. */
  readonly timeline: boolean;
}

export interface ShowOptions {
  readonly style: Style;
  /** Maximum line width, or Infinity for no limit. */
  readonly width: number;
  /** Prints payload fields without shortening them. */
  readonly whole: boolean;
}

/**
 * Formats a run as a header, one line for each row and server state change, and a footer that
 * counts the omitted rows.
 */
export function* formatListing(
  run: RecordedRun,
  filter: ShowFilter,
  options: ShowOptions,
): Generator<string> {
  yield* new Listing(run, filter, options).lines();
}

/** Formats the rows and state changes of one event, without header or footer. */
export function* formatEvent(
  run: RecordedRun,
  event: number,
  options: ShowOptions,
): Generator<string> {
  const filter = {
    from: event,
    to: event,
    nodes: null,
    kinds: null,
    operation: null,
    timeline: false,
  };
  yield* new Listing(run, filter, options).rows();
}

class Listing {
  readonly #run: RecordedRun;
  readonly #filter: ShowFilter;
  readonly #options: ShowOptions;
  readonly #board: LaneBoard;
  readonly #context: RowContext;
  readonly #causes: Causes;
  readonly #nextChange: number[];
  /** The requests that the timeline only counts, because there are too many in a row. */
  readonly #folded: ReadonlySet<number>;
  #shown = 0;
  #shownStates = 0;
  #hidden = new Map<string, number>();

  constructor(run: RecordedRun, filter: ShowFilter, options: ShowOptions) {
    this.#run = run;
    this.#filter = filter;
    this.#options = options;
    const spans = collectSpans(run);
    this.#board = new LaneBoard(run, spans, options.style);
    this.#context = createRowContext(run, spans, options.whole);
    this.#causes = new Causes(run);
    this.#folded = filter.timeline ? findFoldedRows(run.result.trace) : new Set();
    this.#nextChange = run.result.scenario.servers.map(() => 0);
  }

  *lines(): Generator<string> {
    yield* this.#head();
    yield* this.rows();
    yield* this.#foot();
  }

  *rows(): Generator<string> {
    const { trace } = this.#run.result;
    const rows = trace.keptRows();
    const last = Math.min(
      rows,
      this.#filter.to === Infinity ? rows : trace.firstRowOf(this.#filter.to + 1),
    );
    for (let index = 0; index < last; index += 1) {
      const row = trace.row(index);
      this.#board.advance(row);
      if (row.event >= this.#filter.from) yield* this.#row(index, row);
      if (index + 1 === rows || trace.row(index + 1).event !== row.event)
        yield* this.#stateChanges(index, row);
    }
    if (this.#filter.timeline) yield* this.#gap();
  }

  *#head(): Generator<string> {
    const { result, names, clocks } = this.#run;
    const { style } = this.#options;
    const facts = [
      `seed ${visible(result.seed)}`,
      `trace ${result.hash}`,
      formatCount(result.events, 'event'),
      `${formatDuration(result.virtualUs)} virtual`,
    ];
    const { name } = result.scenario;
    const [first = '', ...more] = wrapEntries([name, ...facts], this.#options.width);
    yield paint(style, 'bold', name) + first.slice(name.length);
    yield* more;
    yield* wrapEntries(formatLegend(style), this.#options.width);
    for (const change of clocks.filter(({ event }) => event === 0))
      yield `clock of ${names[change.node] ?? ''}: ${describeClock(change)}`;
    yield `${'event'.padStart(7)}  ${'time'.padStart(11)}  ${this.#board.heads()}  details`;
  }

  *#row(index: number, row: TraceRow): Generator<string> {
    if (!this.#isWanted(index, row)) {
      const kindName = Kind.KIND_NAMES[getShownKind(row)] ?? '?';
      this.#hidden.set(kindName, (this.#hidden.get(kindName) ?? 0) + 1);
      return;
    }
    if (this.#filter.timeline) yield* this.#gap();
    this.#shown += 1;
    const description = describeRow(row, this.#run.names, this.#context);
    yield* this.#line(
      row,
      this.#board.columns(index, row),
      description,
      getColor(getShownKind(row)),
    );
  }

  #isWanted(index: number, row: TraceRow): boolean {
    const { nodes, kinds, operation, timeline } = this.#filter;
    const { names } = this.#run;
    const involved = [names[row.node], names[row.peer]];
    if (nodes !== null && !involved.some((name) => nodes.has(name ?? ''))) return false;
    if (kinds !== null && !kinds.has(Kind.KIND_NAMES[getShownKind(row)] ?? '')) return false;
    if (operation !== null && this.#causes.findOperation(index) !== operation) return false;
    if (this.#folded.has(index)) return false;
    return !timeline || isTimelineRow(row) || row.kind === Kind.CLOCK;
  }

  *#stateChanges(index: number, row: TraceRow): Generator<string> {
    const { nodes, kinds, operation, timeline, from } = this.#filter;
    const { states, names } = this.#run;
    const style = this.#options.style;
    for (let node = 0; node < this.#nextChange.length; node += 1) {
      const changes = states.changesOf(node);
      const at = this.#nextChange[node]!;
      const change = changes[at];
      if (change?.event !== row.event) continue;
      this.#nextChange[node] = at + 1;
      const name = names[node]!;
      const { role, text } = change.state;
      if (row.event < from || (nodes !== null && !nodes.has(name))) continue;
      if (kinds === null ? operation !== null : !kinds.has(STATE_KIND)) continue;
      // The timeline shows only role changes, so it omits a server's initial state.
      if (timeline && (changes[at - 1]?.state.role ?? role) === role) continue;
      if (timeline) yield* this.#gap();
      this.#shownStates += 1;
      const description = `  ${style.ascii ? '=>' : '⇒'} ${name}: ${text}`;
      yield* this.#line(row, this.#board.stateColumns(index, row.event, node), description, 'cyan');
    }
  }

  *#line(
    { event, timeUs }: TraceRow,
    columns: string,
    description: string,
    color: Parameters<typeof paint>[1] | null,
  ): Generator<string> {
    const { style, width } = this.#options;
    const time = (timeUs / 1_000_000).toFixed(6);
    const before = `${String(event).padStart(7)}  ${time.padStart(9)} s  `;
    const textColumn = before.length + measureWidth(this.#board.heads()) + 2;
    // If the lanes leave too little room, the text goes below them.
    const isBelow = width - textColumn < MIN_TEXT_WIDTH;
    const left = isBelow ? before.length : textColumn;
    const room = Math.max(width - left, MIN_TEXT_WIDTH);
    const shown = wrapStrictly(visible(description), room, '');
    if (isBelow) yield `${before}${columns}`.trimEnd();
    for (const [at, line] of shown.entries()) {
      const painted = color === null ? line : paint(style, color, line);
      yield at === 0 && !isBelow ? `${before}${columns}  ${painted}` : ' '.repeat(left) + painted;
    }
  }

  /** Counts the rows that the timeline omitted since its previous line. */
  *#gap(): Generator<string> {
    if (this.#hidden.size === 0) return;
    const parts = [...this.#hidden]
      .sort(([, a], [, b]) => b - a)
      .map(([kindName, count]) => `${formatNumber(count)} ${kindName}`);
    this.#hidden = new Map();
    const { style } = this.#options;
    const label = `${' '.repeat(22)}${style.ascii ? ':' : '⋮'} `;
    for (const line of wrapAfterLabel(label, parts.join(', '), this.#options.width))
      yield paint(style, 'dim', line);
  }

  *#foot(): Generator<string> {
    const rows = this.#run.result.trace.keptRows();
    const { from, to, nodes, kinds, operation, timeline } = this.#filter;
    const filters = [
      from > 0 || to !== Infinity ? `events ${from} to ${to === Infinity ? 'the end' : to}` : '',
      nodes === null ? '' : `node ${[...nodes].join(' ')}`,
      kinds === null ? '' : `kind ${[...kinds].join(' ')}`,
      operation === null ? '' : `operation #${operation}`,
      timeline
        ? `timeline, ${this.#shown === 0 ? 'which is empty: omit --timeline to see all rows' : 'other rows are counted'}`
        : '',
    ].filter((text) => text !== '');
    const chosen = filters.length === 0 ? '' : ` (${filters.join('; ')})`;
    const states = this.#nextChange
      .map((_, node) => this.#run.states.changesOf(node).length)
      .reduce((sum, changes) => sum + changes, 0);
    const parts = [
      `${formatNumber(this.#shown)} of ${formatCount(rows, 'row')}`,
      ...(states === 0
        ? []
        : [`${formatNumber(this.#shownStates)} of ${formatCount(states, 'state')}`]),
    ];
    yield `shown: ${parts.join(', ')}${chosen}`;
  }
}

const MIN_TEXT_WIDTH = 24;

function getColor(kind: number): Parameters<typeof paint>[1] | null {
  switch (kind) {
    case Kind.DROP:
    case Kind.CRASH:
    case Kind.POWER_LOSS:
      return 'red';
    case Kind.FAULT_START:
    case Kind.FAULT_END:
    case Kind.PAUSE:
    case Kind.RESUME:
    case Kind.CLOCK:
      return 'yellow';
    case Kind.MARK:
    case Kind.PRINT:
      return 'green';
    case Kind.INVOKE:
    case Kind.COMPLETE:
      return 'bold';
    case Kind.SEND:
      return 'dim';
    default:
      return null;
  }
}
