import { describeRequest } from '../../../history/index.ts';
import { countLeading } from '../../../util/index.ts';
import type { OperationData } from '../../../report/html/report-data.ts';
import { t, translate } from '../../texts/translate.ts';
import { NODE_RADIUS_PX, type Row, type Scene } from './scene.ts';
import { drawBox, drawText, measurePx } from './shapes.ts';

const MAX_OPERATIONS = 4;
const MAX_NAME_PX = 90;
const PADDING_PX = 6;

/** Draws a client with as many of its latest operations as fit. */
export function drawClient(scene: Scene, { node, centerY }: Row): SVGElement[] {
  const { cluster, snapshot, frame, nodeX } = scene;
  const operations = cluster.operationsByClient.get(node) ?? [];
  const count = countLeading(operations, ({ invokeRow }) => invokeRow <= snapshot.row);
  const chips = operations
    .slice(Math.max(0, count - MAX_OPERATIONS), count)
    .map((operation) => describeOperation(scene, operation));
  let x = nodeX - NODE_RADIUS_PX;
  const drawChip = (text: string, tone: string, maxPx: number): SVGElement[] => {
    const [leftX, textPx] = [x, Math.min(maxPx, measurePx(text))];
    x += textPx + 3 * PADDING_PX;
    return [
      drawBox(leftX, centerY - 10, textPx + 2 * PADDING_PX, 20, `call-box ${tone}`),
      drawText(leftX + PADDING_PX, centerY, text, tone, maxPx),
    ];
  };
  const name = drawChip(cluster.model.names[node]!, 'caller', MAX_NAME_PX);
  const freePx = frame.widthPx - x;
  while (
    chips.length > 1 &&
    chips.reduce((sum, { text }) => sum + measurePx(text) + 3 * PADDING_PX, 0) > freePx
  )
    chips.shift();
  return [
    ...name,
    ...chips.flatMap(({ text, tone }) => drawChip(text, tone, freePx - 3 * PADDING_PX)),
  ];
}

function describeOperation(
  { cluster: { model }, snapshot, frame }: Scene,
  operation: OperationData,
): { readonly text: string; readonly tone: string } {
  const { completeRow, invokeRow, index, status } = operation;
  const request = translate(describeRequest(operation));
  const isOpen = completeRow < 0 || completeRow > snapshot.row;
  const endUs = isOpen ? Math.min(frame.timeUs, model.endUs) : model.timeUs(completeRow);
  const ms = Math.round((endUs - model.timeUs(invokeRow)) / 1_000);
  if (isOpen) return { text: t('{request}: waiting for {ms} ms', { request, ms }), tone: 'faint' };
  const text = `${request} → ${formatResult(operation)} (${ms} ms)`;
  if (index === model.data.head.culprit) return { text: `✗ ${text}`, tone: 'bad' };
  return { text, tone: status === 'ok' ? 'good' : 'unsure' };
}

function formatResult({ f, status, output, error }: OperationData): string {
  if (status === 'ok') return f === 'read' ? JSON.stringify(output ?? null) : t('success');
  if (status === 'info') return t('outcome unknown');
  return f === 'cas' && (error ?? 'compare').startsWith('compare')
    ? t('value did not match')
    : t('failed');
}
