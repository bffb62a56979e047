import type { OperationData, OrderData } from '../../report/html/report-data.ts';
import { formatOutcome, formatRequest } from '../../history/index.ts';
import type { LabelLayer } from './labels.ts';
import { clampX, getLane, rowX, type Scene } from './scene.ts';
import { OKABE_ITO } from './palette.ts';

type Extent = (operation: OperationData) => readonly [number, number] | null;

/**
 * The drawing order. The worst status is last, so that it is visible when operations share a pixel.
 */
const ORDER: readonly OperationData['status'][] = ['ok', 'fail', 'info'];

/** With more bars than this in view, all except the witness and the selected one are merged. */
const MAX_BARS = 1_500;
/**
 * An operation that never completed fades out over this many pixels, because its client moves on.
 */
const OPEN_WIDTH = 160;
/** A narrower bar fits no label. */
const MIN_LABELED_WIDTH = 24;

/**
 * Draws each client operation as a bar from invocation to completion, and highlights the witness
 * and the culprit. Returns whether bars were merged.
 */
export function drawOperations(
  context: CanvasRenderingContext2D,
  scene: Scene,
  labels: LabelLayer,
): boolean {
  const { head } = scene.model.data;
  const witness = new Set(head.properties[head.told]?.operations ?? []);
  const inView = findVisibleOperations(scene);
  const merged = inView.length > MAX_BARS;
  const isMerged = ({ node }: OperationData): boolean =>
    merged || (getLane(scene, node)?.fold ?? null) !== null;
  drawMerged(
    context,
    scene,
    inView.filter(isMerged),
    (operation) => measureOperationExtent(scene, operation),
    FILLS,
  );
  const chosen = scene.state.operation;
  for (const operation of inView) {
    const isWitness = witness.has(operation.index);
    if (
      isMerged(operation) &&
      !isWitness &&
      operation.index !== chosen &&
      operation.index !== head.culprit
    )
      continue;
    const extent = measureOperationExtent(scene, operation);
    if (extent === null) continue;
    drawOperation(context, scene, operation, extent, isWitness);
    // In a history, the bar of a timed-out operation runs under the later ones of its client.
    const next =
      operation.complete === null && operation.invokeRow < 0
        ? inView.find(({ node, invoke }) => node === operation.node && invoke > operation.invoke)
        : undefined;
    const to = Math.min(extent[1], (next && measureOperationExtent(scene, next))?.[0] ?? Infinity);
    labelOperation(scene, labels, operation, [extent[0], to], isWitness);
  }
  const order = selectOrder(scene);
  if (order !== null) labelOrder(scene, labels, order);
  return merged;
}

/** Returns the operations that may be visible. The result can include a few that are not. */
export function findVisibleOperations(scene: Scene): readonly OperationData[] {
  const { axis, state, width } = scene;
  const fade = (OPEN_WIDTH / width) * (state.to - state.from);
  return scene.staticLayout.operations.between(axis.rowAt(state.from - fade), scene.endRow + 1);
}

/** Returns the horizontal extent of an operation, which is clipped if it never completed. */
export function measureOperationExtent(
  scene: Scene,
  { invokeRow, completeRow, invokeUs, completeUs, complete, invoke }: OperationData,
): [number, number] | null {
  const { axis, model } = scene;
  if (invokeRow >= 0) {
    const from = rowX(scene, invokeRow);
    const to = rowX(scene, completeRow < 0 ? model.count : completeRow);
    return clampX(scene, from, complete === null ? Math.min(to, from + OPEN_WIDTH) : to);
  }
  if (invokeUs === null) {
    const to = complete ?? axis.end;
    return clampX(scene, scene.x(invoke), scene.x(to));
  }
  const from = scene.x(axis.ofTime(invokeUs));
  const to = scene.x(complete === null ? axis.end : axis.ofTime(completeUs ?? invokeUs));
  return clampX(scene, from, complete === null ? Math.min(to, from + OPEN_WIDTH) : to);
}

const FILLS: Readonly<Record<OperationData['status'], string>> = {
  ok: OKABE_ITO.green,
  fail: '#8a8a8a',
  info: OKABE_ITO.yellow,
};

function drawOperation(
  context: CanvasRenderingContext2D,
  scene: Scene,
  operation: OperationData,
  [from, to]: [number, number],
  isWitness: boolean,
): void {
  const lane = getLane(scene, operation.node);
  if (lane === undefined) return;
  const { palette, state, model } = scene;
  const isCulprit = model.data.head.culprit === operation.index;
  const { barTop: y, barHeight: height } = lane;
  const width = Math.max(2, to - from);
  context.save();
  context.globalAlpha = getBarOpacity(scene);
  if (operation.complete === null) {
    const fade = context.createLinearGradient(from, 0, to, 0);
    fade.addColorStop(0, FILLS.info);
    fade.addColorStop(1, `${FILLS.info}22`);
    context.fillStyle = fade;
  } else context.fillStyle = isCulprit ? OKABE_ITO.vermillion : FILLS[operation.status];
  context.fillRect(from, y, width, height);
  context.globalAlpha = 1;
  context.strokeStyle = isCulprit ? palette.culprit : isWitness ? palette.text : palette.faint;
  context.lineWidth = isCulprit ? 2.5 : isWitness ? 1.6 : 1;
  if (operation.complete === null) context.setLineDash([4, 3]);
  context.strokeRect(from + 0.5, y + 0.5, width - 1, height - 1);
  context.setLineDash([]);
  if (operation.status === 'fail') strike(context, from, y, width, height);
  if (state.operation === operation.index) {
    context.strokeStyle = palette.cursor;
    context.lineWidth = 1.5;
    context.strokeRect(from - 2.5, y - 2.5, width + 5, height + 5);
  }
  context.restore();
}

function strike(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  width: number,
  height: number,
): void {
  context.beginPath();
  context.moveTo(x, y + height);
  context.lineTo(x + Math.min(width, height), y);
  context.stroke();
}

function getBarOpacity({ palette }: Scene): number {
  return palette.dark ? 0.4 : 0.26;
}

function labelOperation(
  scene: Scene,
  labels: LabelLayer,
  operation: OperationData,
  [from, to]: [number, number],
  isWitness: boolean,
): void {
  const { palette, model } = scene;
  const lane = getLane(scene, operation.node);
  const isCulprit = model.data.head.culprit === operation.index;
  if (lane === undefined || (to - from < MIN_LABELED_WIDTH && !isCulprit)) return;
  const request = `${isCulprit ? '✗ ' : ''}${formatRequest(operation)}`;
  const outcome = formatOutcome(operation);
  const full = outcome === 'ok' ? request : `${request} ${outcome}`;
  const y = lane.barTop + lane.barHeight / 2;
  const ink = {
    sizePx: 10.5,
    color: isCulprit ? palette.culprit : palette.text,
    isBold: isCulprit,
  };
  const color = isCulprit ? OKABE_ITO.vermillion : FILLS[operation.status];
  const style = { ...ink, fill: { color, opacity: getBarOpacity(scene) } };
  labels.add(isCulprit ? 'culprit' : isWitness ? 'witness' : 'operation', function* () {
    yield* labels.inside([full, request], style, [from, to], y);
    if (!isCulprit) return;
    // The culprit is labeled even if its bar is too short.
    for (const text of [full, request, '✗']) {
      yield labels.at(text, ink, to + 4, y);
      yield labels.at(text, ink, from - 4, y, 'end');
    }
  });
}

/**
 * Returns the linearization to draw: the only one, or the one for the object of the selected
 * operation or the culprit.
 */
export function selectOrder({ model, state }: Scene): OrderData | null {
  const { orders, culprit } = model.data.head;
  const operation = model.operation(state.operation) ?? model.operation(culprit ?? -1);
  if (orders.length === 1) return orders[0]!;
  if (operation === undefined) return null;
  const key = operation.key;
  return (
    orders.find(({ object }) => object === (typeof key === 'string' ? key : JSON.stringify(key))) ??
    null
  );
}

const MAX_DOTS = 400;
const MAX_ROWS_WITH_DOTS = 100_000;

/** Shows the linearization points as numbered dots. */
function labelOrder(scene: Scene, labels: LabelLayer, { order }: OrderData): void {
  const { model, palette, left, width } = scene;
  if (scene.endRow - scene.firstRow > MAX_ROWS_WITH_DOTS) return;
  const dots: { x: number; y: number; number: number }[] = [];
  let last = -Infinity;
  for (const [at, index] of order.entries()) {
    const operation = model.operation(index)!;
    const lane = getLane(scene, operation.node);
    if (lane?.fold !== null) continue;
    const { invokeRow, invokeUs, invoke } = operation;
    const start = invokeRow >= 0 ? rowX(scene, invokeRow) : scene.x(invokeUs ?? invoke);
    const x = Math.max(last + 0.01, start + 4);
    last = x;
    if (x >= left && x <= left + width)
      dots.push({ x, y: lane.barTop + lane.barHeight, number: at + 1 });
  }
  if (dots.length > MAX_DOTS) return;
  const style = {
    sizePx: 9,
    color: palette.background,
    fill: { color: palette.text, opacity: 1 },
    badge: { sizePx: 12, isRound: true },
  };
  for (const { x, y, number } of dots)
    labels.add('order', () => [
      labels.at(String(number), style, x, y + 5, 'center'),
      labels.at(String(number), style, x, y + 5),
    ]);
}

/**
 * Draws operations as merged bars per lane and status, for folded lanes and for views with too many. Each
 * operation covers at least one pixel.
 */
function drawMerged(
  context: CanvasRenderingContext2D,
  scene: Scene,
  operations: readonly OperationData[],
  extentOf: Extent,
  fills: Readonly<Record<OperationData['status'], string>>,
): void {
  const filled = new Map<string, number>();
  const paths = new Map(ORDER.map((status) => [status, new Path2D()]));
  for (const operation of operations) {
    const lane = getLane(scene, operation.node);
    const extent = extentOf(operation);
    if (lane === undefined || extent === null) continue;
    const name = `${operation.status} ${lane.node}`;
    const from = Math.max(Math.floor(extent[0]), filled.get(name) ?? 0);
    const to = Math.max(Math.ceil(extent[1]), Math.floor(extent[0]) + 1);
    if (to <= from) continue;
    filled.set(name, to);
    paths.get(operation.status)!.rect(from, lane.barTop, to - from, lane.barHeight);
  }
  context.save();
  context.globalAlpha = scene.palette.dark ? 0.5 : 0.4;
  for (const [status, path] of paths) {
    context.fillStyle = fills[status];
    context.fill(path);
  }
  context.restore();
}
