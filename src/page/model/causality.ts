import { Kind } from '../../sim/index.ts';
import { isTransportDetail } from '../../report/text/transport-detail.ts';
import type { RunModel } from './run-model.ts';

/** The causal relation of a row to the selected row. 0 means concurrent. */
export const PAST = 1;
export const FUTURE = 2;

/**
 * Computes Lamport's happens-before relation: marks each row that may have influenced `row` as
 * `PAST`, and each row that it may have influenced as `FUTURE`.
 */
export function computeCausalCone(model: RunModel, row: number): Uint8Array {
  const grade = new Uint8Array(model.count);
  if (row < 0 || row >= model.count) return grade;
  const { cause } = model.data.rows;
  const { previous } = model;
  grade[row] = PAST;
  for (let at = row; at >= 0; at -= 1) {
    if (grade[at] !== PAST) continue;
    if (cause[at]! >= 0) grade[cause[at]!] = PAST;
    if (previous[at]! >= 0) grade[previous[at]!] = PAST;
  }
  for (let at = row + 1; at < model.count; at += 1) {
    const [before, previousOnNode] = [cause[at]!, previous[at]!];
    if (
      before === row ||
      previousOnNode === row ||
      grade[before] === FUTURE ||
      grade[previousOnNode] === FUTURE
    )
      grade[at] = FUTURE;
  }
  return grade;
}

/** Returns the direct cause of a row, or -1 if it has none. */
export function findCause(model: RunModel, row: number): number {
  const { cause, kind } = model.data.rows;
  if (row < 0) return -1;
  if (cause[row]! >= 0) return cause[row]!;
  // For a timer, wake-up or sync without a recorded cause, use the previous row on the same node.
  return kind[row] === Kind.CONTROL ? -1 : model.previous[row]!;
}

/**
 * Returns the direct effects of a row, such as the rows in its event or the delivery of its
 * message.
 */
export function findEffects(model: RunModel, row: number, limit: number): number[] {
  const { cause } = model.data.rows;
  const found: number[] = [];
  for (let at = row + 1; at < model.count && found.length < limit; at += 1)
    if (cause[at] === row) found.push(at);
  if (found.length === 0) {
    const next = nextOnNode(model, row);
    if (next >= 0) found.push(next);
  }
  return found;
}

function nextOnNode(model: RunModel, row: number): number {
  for (let at = row + 1; at < model.count; at += 1) if (model.previous[at] === row) return at;
  return -1;
}

/** Maximum length of a causal chain in the inspector. */
const MAX_CHAIN_LENGTH = 8;

/** Follows causes back to a fault, a client request or the start, for at most `limit` steps. */
export function findCausalChain(model: RunModel, row: number, limit = MAX_CHAIN_LENGTH): number[] {
  const chain: number[] = [];
  let at = findCause(model, row);
  while (at >= 0 && chain.length < limit) {
    if (!isTransportDetail(model.row(at))) chain.push(at);
    const kind = model.data.rows.kind[at];
    if (kind === Kind.FAULT_START || kind === Kind.INVOKE) break;
    at = findCause(model, at);
  }
  return chain;
}
