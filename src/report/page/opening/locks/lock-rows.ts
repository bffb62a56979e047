import type { LockRelease } from '../../../../protocols/index.ts';
import { formatCount, formatSeconds } from '../../../text/format.ts';
import type { Outage } from '../../model/outages.ts';
import type { RunModel } from '../../model/run-model.ts';
import { svg } from '../svg.ts';
import { LINE_PX, type Chart } from './chart.ts';
import { isUnsafe } from './incident.ts';
import {
  contains,
  formatLength,
  intersects,
  type Hold,
  type LockActivity,
  type Span,
  type Wait,
  type Write,
} from './lock-activity.ts';

const MAX_BAR_HEIGHT_PX = 30;
const MAX_BAR_WIDTH_PX = 14;
const PX_PER_CLIENT = 6;
/** More bars are too narrow to select, and would be as many stops for the Tab key. */
const MAX_BUTTONS = 50;

/** A row of at least this height has room for labels in and around its bar. */
export const LABELED_ROW_PX = 28;
/** Below this height, a row shows only its waits and holds. */
const MIN_DETAILED_ROW_PX = 8;
/** With more holds, labels beside them would be mistaken for their neighbors'. */
const MAX_HOLDS_LABELED_BESIDE = 6;

type OutageSpan = Span & Pick<Outage, 'kind'>;

/** Draws the rows of one lock: the wake-ups, each contender, and the protected resource. */
export class LockRows {
  readonly #chart: Chart;
  readonly #model: RunModel;
  readonly #outages: readonly Outage[];
  readonly #lock: LockActivity;
  readonly #rowPx: number;
  readonly #writes: readonly Write[];
  /** The middle of each contender's bar. */
  readonly #middles = new Map<number, number>();

  constructor(
    chart: Chart,
    model: RunModel,
    outages: readonly Outage[],
    lock: LockActivity,
    rowPx: number,
  ) {
    this.#chart = chart;
    this.#model = model;
    this.#outages = outages;
    this.#lock = lock;
    this.#rowPx = rowPx;
    this.#writes = lock.writes.filter(({ atUs }) => contains(chart.window, atUs));
  }

  draw(contenders: readonly number[]): void {
    const chart = this.#chart;
    const releases = this.#lock.releases.filter(({ atUs }) => contains(chart.window, atUs));
    const isQueue = this.#rowPx < LABELED_ROW_PX;
    if (releases.some(({ woken }) => woken.length > (isQueue ? 0 : 1)))
      drawWakeupCounts(chart, releases);
    const overlaps = this.#lock.overlaps.filter((overlap) => intersects(overlap, chart.window));
    if (this.#rowPx < LINE_PX - 1)
      chart.addHeading(
        `${contenders.length} clients, one per line, in the order in which they acquired the lock`,
      );
    const top = chart.y;
    if (overlaps.length > 0) chart.y += LINE_PX + 2;
    for (const client of contenders) this.#drawContender(client);
    for (const overlap of overlaps)
      chart.addBehind(chart.bar(overlap, top, chart.y - top, 'overlap'));
    const [first] = overlaps;
    if (first !== undefined) {
      const names = [first.older, first.newer].map(({ client }) => this.#model.names[client]!);
      chart.labelNear(
        [`two holders: ${names.join(' and ')}`, 'two holders'],
        first,
        top + 9,
        'bad',
      );
    }
    if (isQueue) drawWakeups(chart, releases, this.#middles, this.#barPx);
    this.#drawResource();
  }

  #drawContender(client: number): void {
    const chart = this.#chart;
    const isShown = (span: Span & { readonly client: number }): boolean =>
      span.client === client && intersects(span, chart.window);
    const writes = this.#writes.filter((write) => write.client === client);
    const outages = this.#listOutages(client);
    const isLabeled = this.#rowPx >= LABELED_ROW_PX;
    const notes = isLabeled ? writes.filter((write) => this.#annotate(write) !== null) : [];
    if (notes.length > 0) chart.y += LINE_PX;
    const middle = chart.y + this.#rowPx / 2;
    this.#middles.set(client, middle);
    chart.y += this.#rowPx;
    if (this.#rowPx >= MIN_DETAILED_ROW_PX) chart.nameRow(this.#model.names[client]!, middle);
    for (const wait of this.#lock.waits.filter(isShown)) this.#drawWait(wait, middle);
    for (const hold of this.#lock.holds.filter(isShown)) this.#drawHold(hold, middle);
    for (const outage of outages) this.#drawOutage(client, outage, middle);
    if (isLabeled && outages.length > 0) chart.y += LINE_PX + 2;
    for (const write of writes) this.#drawWrite(write, middle);
    for (const write of notes) {
      const at = { fromUs: write.atUs, toUs: write.atUs };
      chart.labelNear(this.#annotate(write)!, at, middle - this.#barPx / 2 - 9, 'bad');
    }
  }

  get #barPx(): number {
    return this.#rowPx >= LABELED_ROW_PX ? this.#rowPx - 8 : Math.max(1.5, this.#rowPx * 0.8);
  }

  /** Adds shapes as a button if they are large enough to be selected. */
  #add(text: string, atUs: number, client: number, ...shapes: readonly SVGElement[]): void {
    const label = `${formatSeconds(atUs)}: ${this.#model.names[client]!} ${text}`;
    if (this.#rowPx >= MIN_DETAILED_ROW_PX) this.#chart.addButton(label, atUs, client, ...shapes);
    else for (const shape of shapes) this.#chart.add(shape);
  }

  #drawWait(wait: Wait, middle: number): void {
    const isLabeled = this.#rowPx >= LABELED_ROW_PX;
    const span = this.#clamp(wait);
    const height = isLabeled
      ? LINE_PX
      : this.#rowPx < MIN_DETAILED_ROW_PX
        ? this.#rowPx
        : this.#barPx / 2;
    const outcome =
      wait.toUs === Infinity ? ' until the run ends' : wait.isGranted ? '' : ' without success';
    const text = `waits ${formatLength(span)}${outcome}`;
    this.#add(
      text,
      wait.fromUs,
      wait.client,
      this.#chart.bar(span, middle - height / 2, height, 'wait'),
    );
    if (isLabeled) this.#chart.labelInside([text, 'waits'], span, middle, '');
  }

  #drawHold(hold: Hold, middle: number): void {
    const chart = this.#chart;
    const { client, key, token, fromUs, validUntilUs, toUs } = hold;
    const isLabeled = this.#rowPx >= LABELED_ROW_PX;
    const top = middle - this.#barPx / 2;
    if (validUntilUs > fromUs || validUntilUs === toUs) {
      const valid = this.#clamp({ fromUs, toUs: validUntilUs });
      const [kind, verb] = hold.shared === true ? ['shared', 'shares'] : ['hold', 'holds'];
      const text = `${verb} lock ${key}${token === null ? '' : ` with token ${token}`}`;
      if (intersects(valid, chart.window))
        this.#add(text, fromUs, client, chart.bar(valid, top, this.#barPx, kind));
      const isInside = isLabeled && chart.labelInside([text, verb], valid, middle, 'inverse');
      if (
        isLabeled &&
        !isInside &&
        validUntilUs === toUs &&
        this.#lock.holds.length <= MAX_HOLDS_LABELED_BESIDE
      )
        chart.labelAfter(`${verb} for ${formatLength(valid)}`, valid, middle, '');
    }
    const overrun = this.#clamp({ fromUs: validUntilUs, toUs });
    if (validUntilUs === toUs || !intersects(overrun, chart.window)) return;
    const text =
      validUntilUs > fromUs
        ? 'has lost the lock, but believes it holds it'
        : 'has no grant, but believes it holds the lock';
    this.#add(text, validUntilUs, client, chart.bar(overrun, top, this.#barPx, 'overrun'));
    if (isLabeled)
      chart.labelInside(
        [text, 'believes it holds the lock', 'lock lost'],
        overrun,
        middle,
        'inverse',
      );
  }

  #listOutages(client: number): OutageSpan[] {
    const model = this.#model;
    return this.#outages
      .filter(({ node }) => node === client)
      .map(({ kind, fromRow, toRow }) => ({
        kind,
        fromUs: model.timeUs(fromRow),
        toUs: toRow < model.count ? model.timeUs(toRow) : model.endUs,
      }))
      .filter((span) => intersects(span, this.#chart.window));
  }

  #drawOutage(client: number, outage: OutageSpan, middle: number): void {
    const chart = this.#chart;
    const isLabeled = this.#rowPx >= LABELED_ROW_PX;
    const [top, height] = isLabeled
      ? [middle + this.#barPx / 2 + 2, LINE_PX + 1]
      : [middle + this.#barPx / 4, this.#barPx / 3];
    const word = outage.kind === 'down' ? 'crashed' : 'paused';
    const text = `${outage.kind === 'down' ? 'crashed, down' : 'paused'} for ${formatLength(outage)}`;
    this.#add(text, outage.fromUs, client, chart.bar(outage, top, height, word));
    if (isLabeled) chart.labelNear([text, word], outage, top + height / 2, '');
  }

  #formatValue({ key, value }: Write): string {
    return value === undefined ? key : `${key} = ${value}`;
  }

  /** Returns the label of a notable write, and a shorter one. */
  #annotate(write: Write): readonly string[] | null {
    const wrote = `writes ${this.#formatValue(write)}`;
    if (write.outcome === 'refused') return ['write rejected by the resource', 'rejected'];
    if (write.overwrites !== undefined)
      return [`${wrote} over ${this.#model.names[write.overwrites.client]!}'s write`, 'overwrites'];
    if (write.isLost) return [`${wrote}, which is lost`, 'lost'];
    return isUnsafe(write) ? [`${wrote} out of turn`, 'unsafe'] : null;
  }

  #drawWrite(write: Write, middle: number): void {
    const [note] = this.#annotate(write) ?? [];
    if (note === undefined && this.#rowPx < LABELED_ROW_PX) return;
    const kind = note === undefined ? 'write' : write.outcome === 'refused' ? 'rejected' : 'unsafe';
    const dot = svg('circle', {
      class: kind,
      cx: this.#chart.x(write.atUs),
      cy: middle,
      r: note === undefined ? 3.5 : 5,
    });
    this.#add(note ?? `writes ${this.#formatValue(write)}`, write.atUs, write.client, dot);
  }

  /** Draws the value of the counter over time, and connects the notable writes to it. */
  #drawResource(): void {
    const chart = this.#chart;
    const applied = this.#lock.writes.filter(({ outcome }) => outcome !== 'refused');
    if (this.#writes.length === 0 || this.#rowPx < LABELED_ROW_PX) return;
    const top = chart.y + 6;
    const middle = top + 10;
    chart.y = top + 26;
    chart.nameRow('resource', middle);
    for (const [index, write] of applied.entries()) {
      const span = { fromUs: write.atUs, toUs: applied[index + 1]?.atUs ?? this.#model.endUs };
      if (!intersects(span, chart.window)) continue;
      chart.add(chart.bar(span, top, 20, write.isLost ? 'value lost' : 'value'));
      const value = this.#formatValue(write);
      const full = `${value} from ${this.#model.names[write.client]!}${write.isLost ? ' (lost write)' : ''}`;
      chart.labelInside([full, value, String(write.value ?? '')], span, middle, '');
    }
    const [first] = applied;
    if (first?.replaced !== undefined && first.atUs > chart.window.fromUs) {
      const initial = { fromUs: 0, toUs: first.atUs };
      chart.add(chart.bar(initial, top, 20, 'value'));
      chart.labelInside([`${first.key} = ${first.replaced}`], initial, middle, '');
    }
    for (const write of this.#writes) {
      const [x, y1] = [chart.x(write.atUs), this.#middles.get(write.client)];
      const kind = this.#annotate(write) === null ? 'link' : 'link bad';
      if (y1 !== undefined)
        chart.addBehind(svg('line', { class: kind, x1: x, x2: x, y1, y2: top }));
    }
  }

  #clamp({ fromUs, toUs }: Span): Span {
    return { fromUs, toUs: Math.min(toUs, this.#model.endUs) };
  }
}

/** Draws a bar for each release, as high as the number of clients that it woke. */
function drawWakeupCounts(chart: Chart, releases: readonly LockRelease[]): void {
  // The largest counts come first, so that their labels are the ones that fit.
  const sorted = releases.toSorted((a, b) => b.woken.length - a.woken.length);
  const largest = sorted[0]!.woken.length;
  chart.addHeading(`Clients woken by each release (at most ${largest})`);
  const maxHeight = Math.min(MAX_BAR_HEIGHT_PX, PX_PER_CLIENT * largest);
  const base = chart.y + LINE_PX + maxHeight;
  const spacingPx = (chart.x(Infinity) - chart.x(0)) / releases.length;
  const width = Math.max(1, Math.min(MAX_BAR_WIDTH_PX, spacingPx / 2));
  chart.nameRow('woken', base - LINE_PX / 2);
  for (const { atUs, woken } of sorted) {
    const height = (maxHeight * woken.length) / largest;
    const bar = svg('rect', {
      class: 'woken',
      x: chart.x(atUs) - width / 2,
      y: base - height,
      width,
      height,
    });
    const label = `${formatSeconds(atUs)}: a release wakes ${formatCount(woken.length, 'client')}`;
    if (releases.length > MAX_BUTTONS) chart.add(bar);
    else chart.addButton(label, atUs, -1, bar);
    chart.labelCentered(String(woken.length), atUs, base - maxHeight - LINE_PX / 2, '');
  }
  chart.y = base + 6;
}

/** Draws a tick in a client's row each time that it is woken. `middles` has the y of each row. */
function drawWakeups(
  chart: Chart,
  releases: readonly LockRelease[],
  middles: ReadonlyMap<number, number>,
  heightPx: number,
): void {
  const ticks = releases
    .flatMap(({ woken }) => woken)
    .filter(({ client }) => middles.has(client))
    .map(
      ({ client, atUs }) => `M${chart.x(atUs)} ${middles.get(client)! - heightPx / 2}v${heightPx}`,
    );
  if (ticks.length === 0) return;
  const width = Math.min(2, heightPx / 5);
  chart.add(svg('path', { class: 'wakeup', 'stroke-width': width, d: ticks.join('') }));
}
