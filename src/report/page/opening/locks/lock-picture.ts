// Overview: The opening picture of a lock service: a time chart with one row for each contender.
// `lock-activity.ts` derives overlaps and lost writes from the lock timeline, `incident.ts` explains
// the violation, this file chooses the period, and `lock-rows.ts` fills a `Chart`.

import type { FaultData, RunHead } from '../../../html/report-data.ts';
import { formatCount, formatSeconds } from '../../../text/format.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { findOutages, type Outage } from '../../model/outages.ts';
import type { RunModel } from '../../model/run-model.ts';
import { listProvenFaults } from '../../model/stated-cause.ts';
import { h } from '../../view/dom.ts';
import type { DrawContext, Picture } from '../picture.ts';
import { measureTextPx, svg } from '../svg.ts';
import { Chart, LINE_PX } from './chart.ts';
import {
  explainHerd,
  explainIncident,
  findIncidentAt,
  findWorstIncident,
  isUnsafe,
  type Incident,
} from './incident.ts';
import {
  contains,
  groupByLock,
  intersects,
  omitFinalReads,
  type LockActivity,
  type Span,
} from './lock-activity.ts';
import { LABELED_ROW_PX, LockRows } from './lock-rows.ts';

/** The number of holds that stay readable side by side. A longer queue is shown whole. */
const MAX_HOLDS = 24;

const MAX_ROWS = 3;
const ROW_PX = LINE_PX + 4;
/** These faults appear in the row of the client that they hit. */
const OUTAGES: readonly FaultData['kind'][] = ['pause', 'kill', 'power-loss'];

/** The height that the rows of all contenders share. */
const ROWS_PX = 440;
/** More contenders get thinner rows without labels. Further locks are shown only up to this total. */
const MAX_LABELED_ROWS = 8;
const MAX_UNLABELED_ROW_PX = 20;
const MAX_GUTTER_PX = 110;

/** The legend, by CSS class. */
const LEGEND = {
  wait: 'waits',
  hold: 'holds the lock',
  shared: 'shares the lock',
  overrun: 'believes it holds a lock that it has lost',
  overlap: 'two holders',
  paused: 'paused',
  crashed: 'crashed',
  wakeup: 'woken by a release',
  write: 'write',
  unsafe: 'lost or unsafe write',
  rejected: 'rejected write',
};

interface Section {
  readonly lock: LockActivity;
  readonly contenders: readonly number[];
}

/** Draws a time chart with one row for each contender of a lock. */
export function createLockPicture({ model }: OpenRun): Picture | null {
  const { locks: data, healUs } = model.data.head;
  const locks = data === undefined ? [] : groupByLock(omitFinalReads(data, healUs ?? Infinity));
  return locks.length === 0 ? null : new LockPicture(model, locks);
}

class LockPicture implements Picture {
  readonly label = 'Holders and waiters of each lock';
  readonly explanation: string | null = null;
  readonly #model: RunModel;
  readonly #outages: readonly Outage[];
  readonly #locks: readonly LockActivity[];
  readonly #window: Span;
  readonly #sections: Section[] = [];

  constructor(model: RunModel, locks: readonly LockActivity[]) {
    const { properties, told: primary, violationRow } = model.data.head;
    this.#model = model;
    this.#outages = findOutages(model);
    this.#locks = locks;
    const violated = properties[primary]?.verdict === 'violated' ? properties[primary] : undefined;
    const [cause] = locks.flatMap((lock) =>
      violated === undefined
        ? []
        : (findIncidentAt(lock, model.timeUs(violationRow), model.endUs) ?? []),
    );
    const worst = locks.flatMap((lock) => findWorstIncident(lock) ?? []);
    const lostWrite = worst.find(({ write }) => write !== undefined && isUnsafe(write));
    // Another kind of violation is not explained by an incident elsewhere in the run.
    // An adapter's old holder shows its belief only when it runs again, after the overlap began.
    const overlap = violated?.name === 'mutual-exclusion-belief' ? worst[0] : undefined;
    const explained =
      cause ?? overlap ?? (violated?.name === 'linearizable' ? lostWrite : undefined);
    const incident = explained ?? (violated === undefined ? (lostWrite ?? worst[0]) : undefined);
    const main =
      incident?.lock ??
      findRequiredLock(model, locks) ??
      locks.reduce((a, b) => (b.waits.length > a.waits.length ? b : a));
    this.#window = chooseWindow(model, main, incident);
    for (const lock of [main, ...locks.filter((other) => other !== main)]) {
      const contenders = listContenders(lock, this.#window);
      if (
        lock === main ||
        (contenders.length > 0 && this.#rowCount + contenders.length <= MAX_LABELED_ROWS)
      )
        this.#sections.push({ lock, contenders });
    }
    if (explained !== undefined)
      this.explanation = explainIncident(model, this.#outages, explained);
    else if (violated !== undefined && isHerd(model, violated.name))
      this.explanation = explainHerd(main);
  }

  get #rowCount(): number {
    return this.#sections.reduce((sum, { contenders }) => sum + contenders.length, 0);
  }

  draw({ widthPx, select }: DrawContext): Element[] {
    const model = this.#model;
    const contenders = new Set(this.#sections.flatMap((section) => section.contenders));
    const names = ['resource', ...[...contenders].map((client) => model.names[client]!)];
    const gutterPx = Math.min(
      MAX_GUTTER_PX,
      Math.max(...names.map((name) => measureTextPx(name))) + 10,
    );
    const chart = new Chart(this.#window, gutterPx, widthPx, (atUs, node) => {
      select(findRow(model, atUs, node));
    });
    const count = this.#rowCount;
    const rowPx =
      count > MAX_LABELED_ROWS
        ? Math.min(MAX_UNLABELED_ROW_PX, ROWS_PX / count)
        : count > 4
          ? LABELED_ROW_PX
          : LABELED_ROW_PX + 8;
    drawFaults(chart, model.data.head, contenders);
    for (const { lock, contenders: clients } of this.#sections) {
      if (this.#locks.length > 1) chart.addHeading(`Lock ${lock.key}`);
      new LockRows(chart, model, this.#outages, lock, rowPx).draw(clients);
    }
    chart.y += 4;
    const element = chart.finish();
    return [element, this.#renderLegend(element)];
  }

  /** Explains only the kinds of shape that the chart contains, and says what it leaves out. */
  #renderLegend(chart: SVGElement): HTMLElement {
    const holds = this.#locks.flatMap((lock) => lock.holds);
    const shown = this.#sections
      .flatMap(({ lock }) => lock.holds)
      .filter((hold) => intersects(hold, this.#window));
    const items = Object.entries(LEGEND).flatMap(([kind, text]) => {
      const shape = chart.querySelector(`.${kind}`);
      return shape === null ? [] : [h('span', {}, renderSwatch(kind, shape.tagName), text)];
    });
    return h(
      'p',
      { class: 'picture-legend' },
      ...items,
      shown.length < holds.length &&
        h('span', {}, `Showing ${shown.length} of ${formatCount(holds.length, 'grant')}.`),
    );
  }
}

/** Returns the lock that a client was waiting for at the scenario's first key event. */
function findRequiredLock(
  { data }: RunModel,
  locks: readonly LockActivity[],
): LockActivity | undefined {
  const first = data.head.moments?.[0];
  return first && locks.find(({ waits }) => waits.some((wait) => contains(wait, first.timeUs)));
}

/** Returns the clients that are active in a period. A long queue is sorted by its grants. */
function listContenders({ holds, waits }: LockActivity, window: Span): number[] {
  const spans = [...holds, ...waits].filter((span) => intersects(span, window));
  const clients = [...new Set(spans.map(({ client }) => client))];
  return clients.length > MAX_LABELED_ROWS ? clients : clients.sort((a, b) => a - b);
}

function isHerd({ data }: RunModel, primary: string): boolean {
  return (
    ['no-herd', 'watch-chain'].includes(primary) &&
    data.head.properties.some(({ name, verdict }) => name === 'no-herd' && verdict === 'violated')
  );
}

/** Returns the first row at a time, preferably on a node. */
function findRow(model: RunModel, atUs: number, node: number): number {
  const first = Math.min(model.firstAt(atUs), model.count - 1);
  for (let row = first; row < model.count && model.timeUs(row) === atUs; row += 1)
    if (model.getActor(row) === node) return row;
  return first;
}

function renderSwatch(kind: string, tag: string): SVGElement {
  const shape =
    tag === 'rect'
      ? svg('rect', { class: kind, width: 16, height: 12 })
      : tag === 'circle'
        ? svg('circle', { class: kind, cx: 8, cy: 6, r: 4.5 })
        : svg('path', { class: kind, 'stroke-width': 2, d: 'M8 0v12' });
  return svg('svg', { class: 'lock-chart', width: 16, height: 12, 'aria-hidden': 'true' }, shape);
}

/** Draws the faults that had an effect, proven causes first, and counts those that do not fit. */
function drawFaults(chart: Chart, head: RunHead, contenders: ReadonlySet<number>): void {
  const proven = listProvenFaults(head);
  const faults = head.faults
    .filter((fault) => fault.startUs !== null && (fault.effect > 0 || proven.includes(fault)))
    .filter(
      ({ kind, targets }) =>
        !(OUTAGES.includes(kind) && targets.every((node) => contenders.has(node))),
    )
    .filter((fault) => intersects(getSpan(fault), chart.window))
    .sort((a, b) => Number(proven.includes(b)) - Number(proven.includes(a)));
  const top = chart.y;
  let shown = 0;
  for (const fault of faults) {
    const span = getSpan(fault);
    for (let y = top; y < top + MAX_ROWS * ROW_PX; y += ROW_PX) {
      const middle = y + (LINE_PX + 1) / 2;
      if (
        !chart.isFree(span, middle) ||
        !chart.labelNear([fault.action, fault.label], span, middle, '')
      )
        continue;
      chart.reserve(span, middle);
      const bar = chart.bar(span, y, LINE_PX + 1, 'fault');
      chart.addButton(`${formatSeconds(span.fromUs)}: ${fault.action}`, span.fromUs, -1, bar);
      chart.y = Math.max(chart.y, y + ROW_PX);
      shown += 1;
      break;
    }
  }
  if (shown > 0) chart.nameRow(shown > 1 ? 'faults' : 'fault', top + (LINE_PX + 1) / 2);
  if (shown < faults.length)
    chart.addHeading(`The timeline shows ${formatCount(faults.length - shown, 'more fault')}.`);
}

function getSpan({ startUs, endUs }: FaultData): Span {
  return { fromUs: startUs!, toUs: endUs ?? Infinity };
}

/**
 * Returns the period to draw. It covers the incident and the holds around it, or else those around
 * the violation or the first fault.
 */
function chooseWindow(model: RunModel, lock: LockActivity, incident: Incident | undefined): Span {
  const { faults, violationRow } = model.data.head;
  const violationUs = violationRow < 0 ? undefined : model.timeUs(violationRow);
  const { holds, waits } = lock;
  const starts = faults.flatMap(({ startUs, effect }) =>
    startUs === null || effect === 0 ? [] : [startUs],
  );
  const focusUs =
    (incident?.newer ?? incident?.older)?.fromUs ?? violationUs ?? Math.min(...starts, Infinity);
  const count = Math.max(MAX_HOLDS, new Set(holds.map(({ client }) => client)).size);
  const focus = focusUs === Infinity ? 0 : holds.findLastIndex(({ fromUs }) => fromUs <= focusUs);
  const first = Math.max(0, Math.min(focus - Math.floor(count / 3), holds.length - count));
  const shown = holds.slice(first, first + count);
  const covered = {
    fromUs: first === 0 ? 0 : shown[0]!.fromUs,
    toUs: first + count >= holds.length ? Infinity : shown.at(-1)!.fromUs,
  };
  const spans = [
    ...shown,
    ...(incident === undefined ? [] : [incident.older, incident.newer ?? incident.older]),
  ];
  const times = [
    ...spans.flatMap(({ fromUs, validUntilUs, toUs }) => [fromUs, validUntilUs, toUs]),
    ...(incident?.write === undefined ? [] : [incident.write.atUs]),
    ...waits.flatMap(({ fromUs, toUs }) => [fromUs, toUs]).filter((us) => contains(covered, us)),
  ];
  const finite = times.filter(Number.isFinite);
  const fromUs = finite.reduce((a, b) => Math.min(a, b), model.endUs);
  const lastUs = finite.reduce((a, b) => Math.max(a, b), fromUs);
  // A span that never ends needs room to be seen as such.
  const toUs =
    finite.length === times.length
      ? lastUs
      : Math.min(model.endUs, lastUs + Math.max(lastUs - fromUs, 1_000_000));
  const lengthUs = Math.max(toUs - fromUs, 1_000);
  return { fromUs: Math.max(0, fromUs - lengthUs * 0.01), toUs: toUs + lengthUs * 0.05 };
}
