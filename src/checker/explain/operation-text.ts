import type { History, Operation } from '../../history/history.ts';
import { operationTable } from '../../history/formats/operation-text.ts';
import { visible } from '../../util/text/visible.ts';
import { intervalText } from './interval-text.ts';

/** `c1`, for a client that has a number; else its name. */
export function clientName(op: Operation): string {
  return /^\d+$/.test(String(op.process)) ? `c${op.process}` : visible(String(op.process));
}

/** Operations of a history, one a line: who, what, when, and the answer. */
export function operationLines(history: History, indices: readonly number[]): string[] {
  const operations = indices.map((index) => history.operation(index));
  return operationTable(operations, clientName, (op) => intervalText(history, op));
}
