import type { OpenRun } from '../../app/open-run.ts';
import { findRowAt, listHolds } from '../../model/moment.ts';

/** Returns the role of a node in English, or `down` or `paused`. */
export function readRole({ model, states }: OpenRun, node: number, timeUs: number): string {
  const { role } = states.at(node, findRowAt(model, timeUs)).look;
  const isPaused = listHolds(model, timeUs, node).some(({ kind }) => kind === 'pause');
  return isPaused && role !== 'down' ? 'paused' : role;
}
