import { Kind } from '../../sim/index.ts';
import type { RunModel } from './run-model.ts';

/** A period in which a node was down or paused. If it never ended, `toRow` is the row count. */
export interface Outage {
  readonly node: number;
  readonly kind: 'down' | 'paused';
  readonly fromRow: number;
  readonly toRow: number;
  readonly reason: string;
}

function formatCrashReason(reason: unknown): string {
  // The trace stores a graceful shutdown under this text.
  if (reason === 'asked to end') return 'SIGTERM';
  return typeof reason === 'string' ? reason : 'crash';
}

export function findOutages(model: RunModel): Outage[] {
  const { kind, node } = model.data.rows;
  const open = new Map<string, Outage>();
  const episodes: Outage[] = [];
  const begin = (row: number, outageKind: Outage['kind'], reason: string): void => {
    const episode = {
      node: node[row]!,
      kind: outageKind,
      fromRow: row,
      toRow: model.count,
      reason,
    };
    open.set(`${outageKind} ${node[row]!}`, episode);
  };
  const end = (row: number, outageKind: Outage['kind']): void => {
    const name = `${outageKind} ${node[row]!}`;
    const episode = open.get(name);
    if (episode === undefined) return;
    episodes.push({ ...episode, toRow: row });
    open.delete(name);
  };
  for (let row = 0; row < model.count; row += 1) {
    if (kind[row] === Kind.CRASH) {
      end(row, 'paused');
      const reason = model.payload(row);
      begin(row, 'down', formatCrashReason(reason));
    } else if (kind[row] === Kind.START) end(row, 'down');
    else if (kind[row] === Kind.PAUSE) begin(row, 'paused', 'paused');
    else if (kind[row] === Kind.RESUME) end(row, 'paused');
  }
  return [...episodes, ...open.values()];
}
