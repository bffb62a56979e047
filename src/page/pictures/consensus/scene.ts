import { countLeading, getOrCreate } from '../../../util/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { getLastIndex, ReplicaReplay } from './replicas.ts';
import { chooseColumns, type Snapshot } from './snapshot.ts';
import { listAreas } from '../../model/moment.ts';
import type { Frame, PictureInput } from '../live-picture.ts';
import type { Cluster } from './cluster.ts';

/** The positions from left to right: messages, nodes, roles, logs and values. */
interface Grid {
  /** The width for the names of messages. A narrow picture has none, and no column of values. */
  readonly labelsPx: number;
  readonly nodeX: number;
  readonly logX: number;
  readonly valuesPx: number;
}

export interface Row {
  readonly node: number;
  readonly isServer: boolean;
  readonly topY: number;
  readonly heightPx: number;
  readonly centerY: number;
  /** The side of a partition that the node is on, or -1. */
  readonly area: number;
}

/** Everything that the parts of the picture need to draw one frame. */
export interface Scene extends Grid {
  readonly cluster: Cluster;
  readonly frame: Frame;
  readonly snapshot: Snapshot;
  readonly rows: readonly Row[];
  /** The log indexes that are shown. Null stands for omitted ones. */
  readonly columns: readonly (number | null)[];
  readonly cellPx: number;
}

/** The part of a scene that a log needs. */
export type LogScene = Pick<Scene, 'cluster' | 'snapshot' | 'columns' | 'logX' | 'cellPx'>;

export const HEADER_PX = 58;
export const NODE_RADIUS_PX = 19;
/** The width from which a cell has room for its command. */
export const WIDE_CELL_PX = 64;
const MIN_CELL_PX = 22;
const MAX_CELL_PX = 120;
const LEGEND_PX = 42;
const CLIENT_PX = 25;
const MIN_SERVER_PX = 46;
/** The height from which a row has room for the time that is left on its timer. */
export const ROOMY_SERVER_PX = 58;
const ROOMY_WIDTH_PX = 1_000;
const MAX_SERVER_PX = 84;
const MAX_CLIENTS = 5;

const longestLogs = new WeakMap<RunModel, number>();

/** Returns by how much a picture can grow on a large screen. Compared runs grow alike. */
export function chooseZoom({ runs }: PictureInput, { widthPx, heightPx }: Frame): number {
  const neededPx = runs.map(({ model }) =>
    model.data.head.nodes.reduce(
      (sum, { kind }) => sum + (kind === 'server' ? ROOMY_SERVER_PX : CLIENT_PX),
      HEADER_PX + LEGEND_PX,
    ),
  );
  return Math.max(1, Math.min(widthPx / ROOMY_WIDTH_PX, heightPx / Math.max(...neededPx)));
}

export function layOutScene(cluster: Cluster, { runs }: PictureInput, frame: Frame): Scene {
  const snapshot = cluster.atRow(frame.row);
  const grid = chooseGrid(frame.widthPx);
  const logPx = frame.widthPx - grid.logX - grid.valuesPx - 8;
  const longest = Math.max(...runs.map(({ model }) => measureLongestLog(model)));
  const isWhole = longest * MIN_CELL_PX <= logPx;
  const slidingPx = logPx > 7 * WIDE_CELL_PX ? WIDE_CELL_PX + 10 : 8 + 9 * String(longest).length;
  const cellPx = isWhole
    ? Math.min(MAX_CELL_PX, Math.floor(logPx / longest))
    : Math.max(MIN_CELL_PX, slidingPx);
  const columns = isWhole
    ? Array.from({ length: longest }, (_, position) => position + 1)
    : chooseColumns(
        cluster.listFeaturedIndexes(snapshot.row),
        snapshot,
        Math.floor(logPx / cellPx),
      );
  return {
    ...grid,
    cluster,
    frame,
    snapshot,
    columns,
    cellPx,
    rows: layOutRows(cluster, snapshot, frame),
  };
}

function chooseGrid(widthPx: number): Grid {
  if (widthPx >= 900) return { labelsPx: 130, nodeX: 210, logX: 350, valuesPx: 175 };
  if (widthPx >= 600) return { labelsPx: 108, nodeX: 162, logX: 280, valuesPx: 100 };
  return { labelsPx: 0, nodeX: 42, logX: 144, valuesPx: 0 };
}

export function measureLongestLog(model: RunModel): number {
  return getOrCreate(longestLogs, model, () => {
    let longest = 1;
    new ReplicaReplay(model).advanceTo(model.count, ({ replica }) => {
      longest = Math.max(longest, getLastIndex(replica));
    });
    return longest;
  });
}

/** The nodes on one side of a partition move together, so that each side is one area. */
function layOutRows(cluster: Cluster, { replicas, row: lastRow }: Snapshot, frame: Frame): Row[] {
  const servers = replicas.map(({ node }) => node);
  const freePx = frame.heightPx - HEADER_PX - LEGEND_PX;
  const room = Math.floor((freePx - servers.length * MIN_SERVER_PX) / CLIENT_PX);
  const clients = chooseClients(cluster, lastRow, Math.max(1, Math.min(MAX_CLIENTS, room)));
  const sharePx = Math.round((freePx - clients.length * CLIENT_PX) / servers.length);
  const serverPx = Math.max(MIN_SERVER_PX, Math.min(MAX_SERVER_PX, sharePx));
  const areas = listAreas(cluster.model, frame);
  const nodes = [...servers, ...clients];
  let bottomY = HEADER_PX;
  return [...new Set([...areas.flat(), ...nodes])]
    .filter((node) => nodes.includes(node))
    .map((node) => {
      const isServer = servers.includes(node);
      const [topY, heightPx] = [bottomY, isServer ? serverPx : CLIENT_PX];
      bottomY += heightPx;
      const area = areas.findIndex((members) => members.includes(node));
      return { node, isServer, topY, heightPx, centerY: topY + heightPx / 2, area };
    });
}

/** Returns the clients that were active last, if not all of them fit. */
function chooseClients(
  { model, operationsByClient }: Cluster,
  row: number,
  count: number,
): number[] {
  const findLastRow = (node: number): number => {
    const operations = operationsByClient.get(node) ?? [];
    const last = operations[countLeading(operations, ({ invokeRow }) => invokeRow <= row) - 1];
    return last === undefined
      ? -1
      : Math.max(last.invokeRow, last.completeRow <= row ? last.completeRow : -1);
  };
  return model.data.head.nodes
    .flatMap(({ kind }, node) => (kind === 'client' ? [node] : []))
    .sort((a, b) => findLastRow(b) - findLastRow(a))
    .slice(0, count)
    .sort((a, b) => a - b);
}
