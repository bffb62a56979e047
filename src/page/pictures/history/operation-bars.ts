import type { OperationData } from '../../../report/html/report-data.ts';
import type { RunModel } from '../../model/run-model.ts';
import { measureTextPx, svg } from '../svg.ts';
import { t } from '../../texts/translate.ts';
import { escapeControls, h, isolateText } from '../../view/dom.ts';
import type { Frame } from '../live-picture.ts';
import { drawArrow, drawNodeName, type Point } from '../load/parts.ts';
import { formatAction, formatArgument, formatOperation, getResult } from './operations.ts';

export interface BarOptions {
  readonly widthPx: number;
  readonly heightPx: number;
  /** These operations are numbered and joined by arrows. */
  readonly order?: readonly number[];
  readonly isCycle?: boolean;
  readonly rejected?: number;
  readonly pick?: (index: number) => void;
}

interface Box extends Point {
  readonly widthPx: number;
  readonly heightPx: number;
}

const NAME_PX = 52;
/** A tall bar has room for its request on two lines. */
const [BAR_PX, TALL_BAR_PX] = [38, 52];
const MAX_LABEL_PX = 96;
const GAP_PX = 24;
const AXIS_PX = 22;
const [MIN_ROW_PX, MAX_ROW_PX] = [48, 124];
/** A narrower picture scrolls. */
const MIN_SCALE = 0.7;
const MAX_SCALE = 2.2;

/** Draws a row of bars for each client. The axis keeps the order of events, not their distances. */
export function drawOperationBars(
  model: RunModel,
  operations: readonly OperationData[],
  frame: Frame,
  options: BarOptions,
): HTMLElement {
  const getRow = ({ process, lane }: OperationData): string => `${process} ${lane ?? 0}`;
  const rows = [...new Map(operations.map((op) => [getRow(op), op.node]))].sort(
    ([, a], [, b]) => a - b,
  );
  const rowPx = Math.max(
    MIN_ROW_PX,
    Math.min(MAX_ROW_PX, (options.heightPx - AXIS_PX) / rows.length),
  );
  const heightPx = rowPx >= TALL_BAR_PX + GAP_PX / 2 ? TALL_BAR_PX : BAR_PX;
  const extents = layOut(operations, options.widthPx - NAME_PX);
  const boxes = new Map(
    operations.map((operation): [number, Box] => {
      const { index } = operation;
      const [startPx, endPx] = extents.get(index)!;
      const y = (rows.findIndex(([other]) => other === getRow(operation)) + 0.5) * rowPx + 4;
      return [index, { x: (startPx + endPx) / 2, y, widthPx: endPx - startPx, heightPx }];
    }),
  );
  const width = Math.floor(Math.max(options.widthPx - NAME_PX, ...[...extents.values()].flat()));
  const lines = rows.map((_, row) =>
    svg('path', { class: 'load-grid', d: `M0 ${(row + 0.5) * rowPx + 4}H${width}` }),
  );
  const plot = h(
    'div',
    {},
    svg(
      'svg',
      { width, height: rows.length * rowPx, 'aria-hidden': 'true' },
      ...lines,
      ...drawArrows(boxes, options),
    ),
    ...operations.map((operation) =>
      drawBar(operation, boxes.get(operation.index)!, frame, options),
    ),
  );
  return h(
    'div',
    { class: 'op-bars', style: `grid-template-columns:${NAME_PX}px minmax(0,1fr)` },
    h(
      'div',
      { class: 'op-clients' },
      ...rows.map(([, node]) => drawNodeName(model, node, 'client', frame)),
    ),
    h('div', { class: 'op-plot' }, plot),
    h(
      'p',
      { class: 'flow-note' },
      operations.length === 0 ? t('No request has been sent yet.') : t('time → (not to scale)'),
    ),
  );
}

function listLabels(operation: OperationData): string[] {
  const notes = {
    ok: operation.status === 'ok' ? '' : t('failed'),
    stale: t('stale'),
    failed: t('failed'),
    unknown: t('unknown'),
    pending: '…',
  };
  const note = notes[getResult(operation)];
  return [
    formatAction(operation),
    `${formatArgument(operation)}${note === '' ? '' : ` (${note})`}`.trim(),
  ];
}

/** Places the starts and ends in their order, with enough room for each label. */
function layOut(
  operations: readonly OperationData[],
  widthPx: number,
): Map<number, [number, number]> {
  const events = operations
    .flatMap((operation) => [
      { operation, isEnd: false, row: operation.invokeRow },
      {
        operation,
        isEnd: true,
        row: operation.completeUs === null ? Number.MAX_VALUE : operation.completeRow,
      },
    ])
    .sort((a, b) => a.row - b.row);
  const extents = new Map<number, [number, number]>();
  let x = GAP_PX / 3;
  for (const [at, { operation, isEnd }] of events.entries()) {
    x += !isEnd && events[at - 1]?.isEnd === true ? GAP_PX : GAP_PX / 4;
    const startPx = extents.get(operation.index)?.[0] ?? x;
    if (isEnd)
      x = Math.max(
        x,
        ...listLabels(operation).map(
          (label) => startPx + Math.min(MAX_LABEL_PX, measureTextPx(label, true)) + GAP_PX,
        ),
      );
    extents.set(operation.index, [startPx, x]);
  }
  const scale = Math.max(MIN_SCALE, Math.min(MAX_SCALE, (widthPx - 4) / x));
  return new Map([...extents].map(([index, [from, to]]) => [index, [from * scale, to * scale]]));
}

function drawBar(
  operation: OperationData,
  { x, y, widthPx, heightPx }: Box,
  frame: Frame,
  { order = [], isCycle = false, rejected, pick }: BarOptions,
): HTMLElement {
  const { index, node, invokeRow, completeRow } = operation;
  const row = completeRow < 0 ? invokeRow : completeRow;
  const place = order.indexOf(index);
  return h(
    'button',
    {
      class: `op-bar is-${getResult(operation)}${index === rejected ? ' is-rejected' : ''}`,
      style: `left:${x - widthPx / 2}px;top:${y - heightPx / 2}px;width:${widthPx}px;height:${heightPx}px;white-space:${heightPx > BAR_PX ? 'normal' : 'nowrap'}`,
      title: escapeControls(`#${index} ${formatOperation(operation)}`),
      'data-operation': index,
      'data-focus': `operation ${index}`,
      onclick: () => {
        if (pick === undefined) frame.select(node, undefined, row);
        else pick(index);
      },
    },
    place >= 0 &&
      h('b', { class: isCycle ? 'is-cycle' : null }, isCycle ? `#${index}` : String(place + 1)),
    h('span', {}, ...listLabels(operation).map(isolateText)),
  );
}

function drawArrows(
  boxes: ReadonlyMap<number, Box>,
  { order = [], isCycle = false }: BarOptions,
): SVGElement[] {
  return (isCycle ? order : order.slice(0, -1)).map((index, at) => {
    const [from, to] = [boxes.get(index)!, boxes.get(order[(at + 1) % order.length]!)!];
    const via = findDetour(from, to, order.length === 2 && isCycle, [...boxes.values()]);
    const [start, end] = [findBorder(from, via ?? to), findBorder(to, via ?? from)];
    return drawArrow([start, via ?? start, end], isCycle ? 'is-cycle' : 'is-order');
  });
}

/** An arrow bends around bars and, if it leads back in time, around the arrows that lead forward. */
function findDetour(from: Box, to: Box, hasReverse: boolean, boxes: readonly Box[]): Point | null {
  const isPassed = (rowY: number): boolean =>
    boxes.some(({ x, y }) => y === rowY && from.x < x && x < to.x);
  if (to.x >= from.x) return isPassed(to.y) && !isPassed(from.y) ? { x: to.x, y: from.y } : null;
  if (to.y === from.y) return { x: (from.x + to.x) / 2, y: from.y + 1.4 * from.heightPx };
  const isFar = from.x - to.x > from.widthPx + to.widthPx;
  if (!isFar && !hasReverse) return null;
  const isBlocked = boxes.some(({ x, y }) => y === to.y && to.x < x && x < from.x);
  if (isBlocked) return hasReverse ? { x: to.x, y: from.y } : null;
  return { x: from.x, y: to.y };
}

function findBorder({ x, y, widthPx, heightPx }: Box, toward: Point): Point {
  const [dx, dy] = [toward.x - x, toward.y - y];
  const part = Math.min((widthPx / 2 + 2) / Math.abs(dx), (heightPx / 2 + 2) / Math.abs(dy));
  return { x: x + dx * part, y: y + dy * part };
}
