import {
  findEntry,
  getApplied,
  getEntryTerm,
  getLastIndex,
  listValues,
  type Replica,
} from './replicas.ts';
import { conflictsWith } from './snapshot.ts';
import { svg } from '../svg.ts';
import { t, translate } from '../../texts/translate.ts';
import { describeServer, findProgress } from './notes.ts';
import {
  NODE_RADIUS_PX,
  ROOMY_SERVER_PX,
  WIDE_CELL_PX,
  type LogScene,
  type Row,
  type Scene,
} from './scene.ts';
import { drawBox, drawText, getTermClass, measurePx } from './shapes.ts';
import { formatCommand } from './vocabulary.ts';

const CELL_HEIGHT_PX = 22;
/** A longer timeout belongs to a scenario that starts its elections from a script. */
const MAX_COUNTDOWN_US = 5_000_000;

export function drawServer(scene: Scene, row: Row, replica: Replica): SVGElement[] {
  const { cluster, snapshot, logX, frame } = scene;
  const cellY = row.centerY - 21;
  const note = describeServer(cluster, snapshot, replica);
  const values = scene.valuesPx > 0 || replica.isDown ? '' : listValues(replica).join(' ');
  return [
    ...drawIdentity(scene, row, replica),
    ...drawLog(scene, replica, cellY),
    ...drawNextIndex(scene, replica, cellY),
    drawText(logX, row.centerY + 15, note?.text ?? values, note?.tone, frame.widthPx - logX - 4),
    ...drawValues(scene, row, replica, logX + measurePx(note?.text ?? '')),
  ];
}

/** Draws the server with its election timer, its role and its term. */
function drawIdentity(
  { cluster, snapshot, frame, nodeX, logX }: Scene,
  { centerY, heightPx }: Row,
  { node, role, term, isDown }: Replica,
): SVGElement[] {
  const timer = isDown ? null : cluster.readTimer(node, frame);
  const isPaused = cluster.isPaused(node, snapshot.row);
  const center = { cx: nodeX, cy: centerY };
  const x = nodeX + NODE_RADIUS_PX + 7;
  const shapes = [
    svg('circle', { ...center, r: NODE_RADIUS_PX - 3, class: isPaused ? 'disc halted' : 'disc' }),
    drawText(nodeX, centerY, cluster.model.names[node]!, 'centered disc-name', 2 * NODE_RADIUS_PX),
    drawText(
      x,
      centerY - 10,
      formatRole(role, isPaused),
      isDown || isPaused ? 'role-name bad' : 'role-name',
      logX - x,
    ),
    drawText(x, centerY + 6, `${translate(cluster.vocabulary.term)} ${term}`),
  ];
  if (timer === null) return shapes;
  shapes.push(
    svg('circle', {
      ...center,
      r: NODE_RADIUS_PX,
      class: 'countdown',
      pathLength: 1,
      'stroke-dasharray': `${timer.share} 1`,
      transform: `rotate(-90 ${nodeX} ${centerY})`,
    }),
  );
  if (heightPx >= ROOMY_SERVER_PX && timer.leftUs < MAX_COUNTDOWN_US)
    shapes.push(
      drawText(x, centerY + 22, `${Math.ceil(timer.leftUs / 1_000)} ms`, 'countdown-text'),
    );
  return shapes;
}

export function drawLog(scene: LogScene, replica: Replica, y: number): SVGElement[] {
  const { columns, logX, cellPx } = scene;
  return columns.flatMap((index, position) => {
    const x = logX + position * cellPx;
    if (index !== null) return drawCell(scene, replica, index, x, y);
    const hasMore = getLastIndex(replica) > (columns[position - 1] ?? 0);
    return hasMore ? [drawText(x + cellPx / 2, y + 9, '…', 'centered faint')] : [];
  });
}

function drawCell(
  { cluster, snapshot, cellPx }: LogScene,
  replica: Replica,
  index: number,
  x: number,
  y: number,
): SVGElement[] {
  const entry = findEntry(replica, index);
  const drawFrame = (classes: string): SVGElement =>
    drawBox(x, y, cellPx - 3, CELL_HEIGHT_PX, classes);
  const drawLabel = (text: string, classes: string): SVGElement =>
    drawText(x + (cellPx - 3) / 2, y + CELL_HEIGHT_PX / 2, text, `centered ${classes}`, cellPx - 3);
  if (index < replica.first) return [drawFrame('log-compacted')];
  const { loss } = cluster.history;
  const isLost =
    loss?.commit.index === index &&
    loss.node === replica.node &&
    loss.row <= snapshot.row &&
    entry !== loss.commit.entry;
  if (entry === undefined)
    return isLost
      ? [drawFrame('log-empty log-lost'), drawLabel('✗', 'bad')]
      : [drawFrame('log-empty')];
  const [term, command] = [getEntryTerm(entry), formatCommand(entry)];
  const isCommitted = index <= replica.commit;
  const mark = isLost
    ? 'log-lost'
    : conflictsWith(snapshot.leader, replica, index)
      ? 'log-conflict'
      : '';
  const isRetry = cellPx >= WIDE_CELL_PX && cluster.retries.has(replica, index);
  const detailed = `${term}: ${isRetry ? t('retry') : command}`;
  const label =
    cellPx >= WIDE_CELL_PX && measurePx(detailed) <= cellPx - 5 ? detailed : String(term);
  return [
    svg(
      'g',
      isRetry ? { class: 'log-retry' } : {},
      svg('title', {}, command),
      drawFrame(`${isCommitted ? 'log-committed' : 'log-pending'} ${getTermClass(term)} ${mark}`),
      drawLabel(label, isCommitted ? 'on-hue' : ''),
      !replica.isDown &&
        index <= getApplied(replica) &&
        drawBox(x, y + CELL_HEIGHT_PX + 2, cellPx - 3, 3, 'log-applied'),
    ),
  ];
}

/** Marks the place from which the leader will send entries to this server. */
function drawNextIndex(
  { cluster, snapshot, columns, logX, cellPx }: Scene,
  replica: Replica,
  y: number,
): SVGElement[] {
  const progress = findProgress(cluster, snapshot, replica);
  const position = progress === null ? -1 : columns.indexOf(progress.next);
  if (position < 0) return [];
  const d = `M${logX + position * cellPx - 1.5} ${y + CELL_HEIGHT_PX + 3}V${y - 3}l7 3l-7 3`;
  return [svg('path', { d, class: 'next-index' })];
}

/** Draws the state machine. Its second line gives way to a note that ends at `noteEndX`. */
function drawValues(
  { frame, valuesPx }: Scene,
  { centerY }: Row,
  replica: Replica,
  noteEndX: number,
): SVGElement[] {
  if (valuesPx === 0 || replica.isDown) return [];
  const x = frame.widthPx - valuesPx;
  const counts = { commit: replica.commit, applied: getApplied(replica) };
  const both = t('commit {commit}, applied {applied}', counts);
  const progress = measurePx(both) <= valuesPx ? both : t('{applied} applied', counts);
  return [
    drawText(x, centerY - 10, listValues(replica).join(' ') || t('no keys'), '', valuesPx),
    ...(noteEndX < x ? [drawText(x, centerY + 7, progress, 'faint', valuesPx)] : []),
  ];
}

export function formatRole(role: string, isPaused: boolean): string {
  if (isPaused) return t('paused');
  return role === 'preCandidate' ? t('pre-vote') : translate(role);
}
