import { Kind, type TraceRow } from '../../sim/index.ts';
import { paint, type Style } from '../text/format.ts';
import type { FaultSpan, RunSpans } from '../trace/fault-spans.ts';
import { getShownKind } from '../text/describe-row.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import { alignLeft, measureWidest } from '../../util/index.ts';

type Sign = readonly [sign: string, ascii: string];

/** The symbol for each kind of row, drawn in the lane of the acting node. */
const SIGNS: Readonly<Record<number, Sign>> = {
  [Kind.START]: ['◆', '^'],
  [Kind.DELIVER]: ['●', 'o'],
  [Kind.TIMER]: ['◷', 't'],
  [Kind.WAKE]: ['◷', 't'],
  [Kind.SYNCED]: ['■', 's'],
  [Kind.SEND]: ['○', '.'],
  [Kind.DROP]: ['×', 'x'],
  [Kind.DUPLICATE]: ['◎', 'd'],
  [Kind.MARK]: ['★', '*'],
  [Kind.PRINT]: ['¶', '|'],
  [Kind.SOCKET]: ['◷', 't'],
  [Kind.FILE]: ['◷', 't'],
  [Kind.BUSY]: ['◷', 't'],
  [Kind.FILE_CHANGE]: ['■', 's'],
  [Kind.CRASH]: ['✗', 'X'],
  [Kind.POWER_LOSS]: ['✗', 'X'],
  [Kind.PAUSE]: ['‖', 'p'],
  [Kind.RESUME]: ['▷', 'r'],
  [Kind.CLOCK]: ['◔', 'c'],
  [Kind.INVOKE]: ['→', '>'],
  [Kind.COMPLETE]: ['←', '<'],
};
const STATE_SIGN: Sign = ['=', '='];

/** The lane symbol for each node state, drawn while another node acts. */
const LANES = {
  up: ['│', '|'],
  leader: ['┃', '#'],
  paused: ['┆', ':'],
  down: [' ', ' '],
} as const satisfies Record<string, Sign>;

/** The symbols of a fault's band: inactive, first row, active and last row. */
const BANDS = { off: [' ', ' '], start: ['╥', 'v'], on: ['║', '!'], end: ['╨', '^'] } as const;

/** Returns the legend for the header of a listing. */
export function formatLegend({ ascii }: Style): string[] {
  const pick = (sign: Sign): string => sign[ascii ? 1 : 0];
  const one = (kind: number, label: string): string => `${pick(SIGNS[kind]!)} ${label}`;
  return [
    `lanes ${pick(LANES.leader)} leader  ${pick(LANES.up)} up  ${pick(LANES.paused)} paused  blank down`,
    `${pick(BANDS.on)} fault`,
    one(Kind.DELIVER, 'receives'),
    one(Kind.SEND, 'sends'),
    one(Kind.DROP, 'dropped'),
    one(Kind.TIMER, 'timer'),
    one(Kind.MARK, 'mark'),
    one(Kind.INVOKE, 'invokes'),
    one(Kind.COMPLETE, 'completes'),
    `${pick(STATE_SIGN)} state`,
  ];
}

/**
 * Draws the columns to the left of the text: a band for each fault and a lane for each node. Rows
 * must be passed in order.
 */
export class LaneBoard {
  readonly names: readonly string[];
  readonly #style: Style;
  readonly #states: RecordedRun['states'];
  readonly #spans: RunSpans;
  readonly #width: number;
  readonly #slotOf = new Map<FaultSpan, number>();
  readonly #slots: number;
  readonly #status: ('up' | 'paused' | 'down')[];
  readonly #next: number[];
  #active: FaultSpan[] = [];
  /** Number of faults that had started by the last row. */
  #begun = 0;

  constructor({ names, states }: RecordedRun, spans: RunSpans, style: Style) {
    this.names = names;
    this.#style = style;
    this.#states = states;
    this.#spans = spans;
    this.#width = measureWidest(names, 2);
    this.#slots = this.#assignSlots();
    this.#status = names.map(() => 'down');
    this.#next = names.map(() => 0);
  }

  /** Returns the column headers. */
  heads(): string {
    const bands = this.#slots === 0 ? '' : `${' '.repeat(this.#slots)} `;
    return bands + this.names.map((name) => alignLeft(name, this.#width)).join(' ');
  }

  /** Updates the node states. Call it for every row, including hidden ones. */
  advance({ kind, node }: TraceRow): void {
    if (kind === Kind.START || kind === Kind.RESUME) this.#status[node] = 'up';
    else if (kind === Kind.CRASH) this.#status[node] = 'down';
    else if (kind === Kind.PAUSE) this.#status[node] = 'paused';
  }

  /** Draws the columns for the row that was last passed to {@link advance}. */
  columns(index: number, row: TraceRow): string {
    const lost = row.kind === Kind.DROP || row.kind === Kind.DUPLICATE;
    return this.#line(index, row.event, lost ? row.peer : row.node, SIGNS[getShownKind(row)]);
  }

  /** Draws the columns for a line that shows a node's state after `event`. */
  stateColumns(index: number, event: number, node: number): string {
    return this.#line(index, event, node, STATE_SIGN);
  }

  #line(index: number, event: number, actor: number, sign: Sign | undefined): string {
    const lanes = this.names.map((_, node) => {
      if (node !== actor || sign === undefined) return this.#lane(node, event);
      return paint(this.#style, 'bold', this.#pick(sign)) + ' '.repeat(this.#width - 1);
    });
    return this.#bands(index, event) + lanes.join(' ');
  }

  #lane(node: number, event: number): string {
    const status = this.#status[node]!;
    const leads = status === 'up' && this.#roleBefore(node, event) === 'leader';
    const text = alignLeft(this.#pick(LANES[leads ? 'leader' : status]), this.#width);
    return leads ? paint(this.#style, 'green', text) : paint(this.#style, 'dim', text);
  }

  /** Events arrive in order, so the cursor into the state changes only moves forward. */
  #roleBefore(node: number, event: number): string {
    const changes = this.#states.changesOf(node);
    let next = this.#next[node]!;
    while (next < changes.length && changes[next]!.event < event) next += 1;
    this.#next[node] = next;
    return next === 0 ? 'down' : changes[next - 1]!.state.role;
  }

  /** Rows arrive in order, so the active faults can be tracked incrementally. */
  #bands(index: number, event: number): string {
    if (this.#slots === 0) return '';
    const { faults } = this.#spans;
    for (; (faults[this.#begun]?.startRow ?? Infinity) <= index; this.#begun += 1)
      this.#active.push(faults[this.#begun]!);
    this.#active = this.#active.filter((span) => (span.endEvent ?? Infinity) >= event);
    const cells = Array.from({ length: this.#slots }, (): Sign => BANDS.off);
    for (const span of this.#active)
      cells[this.#slotOf.get(span)!] =
        span.startRow === index ? BANDS.start : span.endEvent === event ? BANDS.end : BANDS.on;
    return `${paint(this.#style, 'yellow', cells.map((cell) => this.#pick(cell)).join(''))} `;
  }

  #pick(sign: Sign): string {
    return sign[this.#style.ascii ? 1 : 0];
  }

  /**
   * Assigns a column to each fault. Overlapping faults get different columns, and a column is
   * reused after its fault ends.
   */
  #assignSlots(): number {
    const freeAfter: number[] = [];
    for (const span of this.#spans.faults) {
      const free = freeAfter.findIndex((endEvent) => endEvent < span.startEvent);
      const slot = free >= 0 ? free : freeAfter.length;
      freeAfter[slot] = span.endEvent ?? Infinity;
      this.#slotOf.set(span, slot);
    }
    return freeAfter.length;
  }
}
