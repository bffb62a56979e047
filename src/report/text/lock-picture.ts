import type { LockTimeline } from '../../protocols/index.ts';
import { formatDuration, type RunResult } from '../../scenario/index.ts';
import { alignLeft, measureWidest } from '../../util/index.ts';
import { findLockWaits } from '../trace/lock-waits.ts';
import { getTextWidth, wrapEntries, type Style } from './format.ts';

/** The width of the time axis when there is no terminal. */
const DEFAULT_COLUMNS = 72;
const MAX_KEYS = 3;
const WRITES = { applied: 'w', harmful: 'X', refused: 'r' } as const;
const LEGEND = [
  '= holds',
  '. waits',
  '! lock expired, but the client believes it holds it',
  'w write applied',
  'X unsafe write applied',
  'r write rejected',
];

interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/**
 * Draws a timeline of each lock with one row per client, showing when it waited, held the lock and
 * wrote. It needs a run with a recorded trace, and returns no lines if the protocol is not a lock
 * service.
 */
export function drawLockTimeline(result: RunResult, style: Style): string[] {
  const timeline = result.world.lockTimeline();
  if (timeline === null || timeline.holds.length === 0) return [];
  const keys = [...new Set(timeline.holds.map(({ key }) => key))];
  const lines = keys.slice(0, MAX_KEYS).flatMap((key) => drawLock(result, timeline, key, style));
  if (keys.length > MAX_KEYS) lines.push(`  (and ${keys.length - MAX_KEYS} more locks)`);
  return [...lines, ...formatLegend(style), ''].map((line) =>
    style.ascii ? line.replaceAll('·', '.') : line,
  );
}

function formatLegend(style: Style): string[] {
  const width = getTextWidth(style) - 2;
  const entries = LEGEND.map((text) => text.replace('.', '·'));
  return wrapEntries(entries, width).map((line) => `  ${line}`);
}

function drawLock(result: RunResult, timeline: LockTimeline, key: string, style: Style): string[] {
  const names = [...result.scenario.servers, ...result.scenario.clients];
  const waits = findLockWaits(result.trace, timeline.holds).filter((wait) => wait.key === key);
  const holds = timeline.holds.filter((hold) => hold.key === key);
  const clients = [...new Set([...waits, ...holds].map(({ client }) => client))].sort(
    (a, b) => a - b,
  );
  const fromUs = Math.min(...holds.map((hold) => hold.fromUs), ...waits.map((wait) => wait.fromUs));
  const width = measureWidest(
    clients.map((client) => names[client]!),
    6,
  );
  const columns = getTextWidth(style, DEFAULT_COLUMNS + width + 4) - width - 4;
  const scale = new Scale(fromUs, result.virtualUs, columns);
  const lines = [alignLeft(`  lock ${key}`, width + 4) + scale.heading()];
  for (const client of clients) {
    const row = scale.row();
    for (const wait of waits.filter((one) => one.client === client))
      scale.fill(row, { fromUs: wait.fromUs, toUs: wait.toUs ?? result.virtualUs }, '·');
    for (const hold of holds.filter((one) => one.client === client)) {
      const endUs = hold.beliefEndUs ?? result.virtualUs;
      const grantEndUs = Math.max(hold.fromUs, Math.min(hold.grantEndUs ?? endUs, endUs));
      // An overrun must stay visible, so an empty grant is not drawn over it.
      if (grantEndUs > hold.fromUs || grantEndUs === endUs)
        scale.fill(row, { fromUs: hold.fromUs, toUs: grantEndUs }, '=');
      if (grantEndUs < endUs) scale.fill(row, { fromUs: grantEndUs, toUs: endUs }, '!');
    }
    for (const write of timeline.writes)
      if (write.key === key && write.client === client)
        scale.put(row, write.atUs, WRITES[write.outcome]);
    lines.push(`  ${alignLeft(names[client]!, width)}  ${row.join('').trimEnd()}`);
  }
  const faults = drawFaultRow(result, scale);
  if (faults !== '') lines.push(`  ${alignLeft('faults', width)}  ${faults}`);
  return [...lines, ''];
}

function drawFaultRow(result: RunResult, scale: Scale): string {
  const row = scale.row();
  for (const { startUs, endUs } of result.faults)
    if (startUs !== null)
      scale.fill(row, { fromUs: startUs, toUs: endUs ?? result.virtualUs }, '*');
  return row.join('').trimEnd();
}

/** Maps virtual time to character columns. */
class Scale {
  readonly #fromUs: number;
  readonly #toUs: number;
  readonly #columns: number;

  constructor(fromUs: number, toUs: number, columns: number) {
    this.#columns = columns;
    this.#fromUs = fromUs;
    this.#toUs = Math.max(toUs, fromUs + columns);
  }

  row(): string[] {
    return new Array<string>(this.#columns).fill(' ');
  }

  heading(): string {
    const from = formatDuration(this.#fromUs);
    return from + formatDuration(this.#toUs).padStart(this.#columns - from.length);
  }

  put(row: string[], atUs: number, sign: string): void {
    row[this.#column(atUs)] = sign;
  }

  /** Fills at least one column, so that short spans are visible. */
  fill(row: string[], { fromUs, toUs }: Span, sign: string): void {
    if (toUs < this.#fromUs) return;
    const [first, last] = [this.#column(fromUs), this.#column(toUs)];
    for (let column = first; column < Math.max(last, first + 1); column += 1) row[column] = sign;
  }

  #column(us: number): number {
    const fraction = (us - this.#fromUs) / (this.#toUs - this.#fromUs);
    return Math.min(this.#columns - 1, Math.max(0, Math.floor(fraction * this.#columns)));
  }
}
