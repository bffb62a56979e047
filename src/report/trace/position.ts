import type { RecordedRun } from './recorded-run.ts';
import { findOperationRows } from './operation-rows.ts';
import { collectSpans } from './fault-spans.ts';
import { findViolationRow } from './violation-row.ts';

/** Thrown for a position that the run does not have. The message lists the valid ones. */
class PositionError extends Error {
  override readonly name = 'PositionError';
}

const POSITION_SYNTAX = 'an event number, violation, an operation such as #3, or a fault id';

/**
 * Returns the row for a position: an event number, `violation`, an operation (`#3`) or a fault id.
 */
export function findPositionRow(run: RecordedRun, text: string): number {
  const { trace, events, history } = run.result;
  if (/^\d+$/.test(text)) {
    const event = Number(text);
    if (event < 1 || event > events)
      throw new PositionError(`there is no event ${text}: this run has events 1 to ${events}`);
    return trace.firstRowOf(event);
  }
  if (text === 'violation') {
    const row = findViolationRow(run);
    if (row < 0)
      throw new PositionError('this run has no violation that is tied to an event or an operation');
    return row;
  }
  const number = /^#(\d+)$/.exec(text)?.[1];
  if (number !== undefined) {
    const rows = findOperationRows(trace)[Number(number)];
    if (rows === undefined)
      throw new PositionError(
        `there is no operation ${text}: this run has ${history.length === 0 ? 'none' : `#0 to #${history.length - 1}`}`,
      );
    return rows.completeRow >= 0 ? rows.completeRow : rows.invokeRow;
  }
  const faults = collectSpans(run).faults;
  const span = faults.find(({ fault }) => fault.id === text);
  if (span === undefined)
    throw new PositionError(
      `"${text}": expected ${POSITION_SYNTAX}; faults that started: ${faults.map(({ fault }) => fault.id).join(', ') || 'none'}`,
    );
  return span.startRow;
}
