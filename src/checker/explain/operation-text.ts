import type { History, Operation } from '../../history/history.ts';
import { formatOperationTable } from '../../history/formats/operation-text.ts';
import { visible } from '../../util/text/visible.ts';
import { formatInterval } from './interval-text.ts';

/** Returns a client's name. A numeric process is shown as `c1`. */
export function formatClient(op: Operation): string {
  return /^\d+$/.test(String(op.process)) ? `c${op.process}` : visible(String(op.process));
}

/** Formats operations of a history as table rows with the client, request, interval and outcome. */
export function formatOperations(history: History, indices: readonly number[]): string[] {
  const operations = indices.map((index) => history.operation(index));
  return formatOperationTable(operations, formatClient, (op) => formatInterval(history, op));
}
