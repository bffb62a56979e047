import { listAreas } from '../../model/moment.ts';
import { svg } from '../svg.ts';
import type { Cluster } from './cluster.ts';
import { drawIndexes } from './header.ts';
import type { Replica } from './replicas.ts';
import { measureLongestLog, type LogScene } from './scene.ts';
import { drawLog, formatRole } from './server-row.ts';
import { drawBox, drawText, getAreaClass } from './shapes.ts';
import { chooseColumns } from './snapshot.ts';
import { findCursorAfter } from '../../model/cursor.ts';

const HEADER_PX = 20;
const ROW_PX = 28;
const NAME_PX = 30;
const LOG_X = 132;
const MAX_CELL_PX = 72;
const MAX_SHORT_LOG = 7;

/** A wide panel has room for the twelve entries of Figure 7. */
export function measurePanelPx({ model }: Cluster): number {
  return measureLongestLog(model) <= MAX_SHORT_LOG ? 288 : 396;
}

/** Draws only the servers and their logs, after the event of a row. */
export function drawPanel(cluster: Cluster, row: number, widthPx: number): SVGElement {
  const snapshot = cluster.atRow(
    findCursorAfter(cluster.model, { row, timeUs: cluster.model.timeUs(row) }).row,
  );
  const longest = measureLongestLog(cluster.model);
  const logPx = widthPx - LOG_X;
  const minCellPx = 4 + 9 * Math.max(2, String(longest).length);
  const cellPx = Math.max(minCellPx, Math.min(MAX_CELL_PX, Math.floor(logPx / longest)));
  const columns =
    longest * cellPx <= logPx
      ? Array.from({ length: longest }, (_, position) => position + 1)
      : chooseColumns(cluster.listFeaturedIndexes(row), snapshot, Math.floor(logPx / cellPx));
  const scene = { cluster, snapshot, columns, cellPx, logX: LOG_X };
  return svg(
    'svg',
    { class: 'consensus', width: widthPx, height: HEADER_PX + snapshot.replicas.length * ROW_PX },
    ...drawIndexes(scene, HEADER_PX / 2),
    ...snapshot.replicas.map((replica, position) =>
      drawReplica(scene, replica, HEADER_PX + position * ROW_PX),
    ),
  );
}

function drawReplica(scene: LogScene, replica: Replica, topY: number): SVGElement {
  const { cluster, snapshot } = scene;
  const { model, vocabulary } = cluster;
  const { node, role, term, isDown } = replica;
  const name = model.names[node]!;
  const area = listAreas(model, {
    row: snapshot.row,
    timeUs: model.timeUs(snapshot.row),
  }).findIndex((nodes) => nodes.includes(node));
  const status = `${formatRole(role, cluster.isPaused(node, snapshot.row))} ${vocabulary.term[0]!}${term}`;
  const y = topY + 11;
  return svg(
    'g',
    { 'data-node': name, 'data-role': role },
    area >= 0 && drawBox(NAME_PX + 3, topY, LOG_X - NAME_PX - 6, 22, getAreaClass(area)),
    drawBox(1, topY, NAME_PX, 22, 'disc'),
    drawText(1 + NAME_PX / 2, y, name, 'centered disc-name', NAME_PX - 4),
    drawText(NAME_PX + 6, y, status, isDown ? 'bad' : '', LOG_X - NAME_PX - 8),
    ...drawLog(scene, replica, topY),
  );
}
