import type { OpenRun } from '../../app/open-run.ts';
import { listHolds } from '../../model/moment.ts';
import type { Cursor } from '../../model/cursor.ts';

/** Returns the role of a node in English, or `down` or `paused`. */
export function readRole({ model, states }: OpenRun, node: number, cursor: Cursor): string {
  const { role } = states.at(node, cursor.row).look;
  const isPaused = listHolds(model, cursor, node).some(({ kind }) => kind === 'pause');
  return isPaused && role !== 'down' ? 'paused' : role;
}
