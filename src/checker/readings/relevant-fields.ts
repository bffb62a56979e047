// Every unused field is tried in other roles, except those that this file shows cannot matter.

import { OK, parseTimestamp, type History, type UnusedField } from '../../history/index.ts';
import { ACQUIRES } from '../recognition/unused-input.ts';
import { isStatus } from './outcome-readings.ts';
import { getLabel, isFixedPer, listOperationCells, listUnusedFields } from './reading.ts';

/** @standard Jepsen adds these to an operation. */
const JEPSEN_FIELD = /^(?:node$|exception\b)/;
/** @standard RFC 9110 and RFC 5789 */
const HTTP_METHOD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE)$/i;
/** A shorter history may well use each of its keys once. */
const MIN_IDENTIFIED_OPERATIONS = 4;

/** Lists the unused fields that may say more than the format and the other fields do. */
export function listRelevantFields(history: History): UnusedField[] {
  const isJepsen = history.columns.fields!.isJepsen === true;
  return listUnusedFields(history).filter((field) => {
    if (isJepsen && JEPSEN_FIELD.test(field.name)) return false;
    const cells = listOperationCells(field);
    return !(
      isConstant(history, field, cells) ||
      namesOperation(history, field, cells) ||
      isDuration(history, cells)
    );
  });
}

/** Whether each operation has its own value. No two would share an object if that were a key. */
export function isIdentifier({ columns: { status } }: History, field: UnusedField): boolean {
  const cells = listOperationCells(field).filter(
    (cell, index) => status[index] === OK || !Number.isNaN(cell),
  );
  if (cells.length < MIN_IDENTIFIED_OPERATIONS || cells.some(Number.isNaN)) return false;
  return cells.sort((a, b) => a - b).every((cell, at) => cell !== cells[at - 1]);
}

/** A constant tells no operations apart. As a status, it may still say that all of them failed. */
function isConstant({ columns }: History, field: UnusedField, cells: Float64Array): boolean {
  const first = cells[columns.status.indexOf(OK)] ?? NaN;
  const hasStatus = columns.fields!.chosenRoles.includes('status');
  return (
    cells.every(
      (cell, index) => cell === first || (Number.isNaN(cell) && columns.status[index] !== OK),
    ) &&
    (hasStatus || !isStatus(getLabel(field, first))) &&
    // A lock that always grants the same token is broken.
    !(typeof getLabel(field, first) === 'number' && columns.functions.some(isAcquire))
  );
}

const isAcquire = (name: string): boolean => ACQUIRES.includes(name.toLowerCase());

function namesOperation({ columns }: History, field: UnusedField, cells: Float64Array): boolean {
  const isName = (cell: number, index: number): boolean => {
    const label = getLabel(field, cell);
    return (
      typeof label === 'string' &&
      (HTTP_METHOD.test(label) ||
        label.toLowerCase() === columns.functions[columns.f[index]!]!.toLowerCase())
    );
  };
  return cells.every(isName) && isFixedPer(columns.f, cells);
}

/** Whether the values are the durations of the operations, in any usual unit. */
function isDuration({ columns }: History, cells: Float64Array): boolean {
  const { writtenTimes, invokeTimeUs, completeTimeUs, status } = columns;
  const parse = (event: number): number => parseTimestamp(writtenTimes![event])?.us ?? NaN;
  const measure = (index: number): number =>
    writtenTimes === undefined
      ? completeTimeUs[index]! - invokeTimeUs[index]!
      : parse(2 * index + 1) - parse(2 * index);
  const isRounded = (exact: number, cell: number): boolean =>
    cell === Math.floor(exact) || Math.abs(exact - cell) <= 0.5;
  return [0.001, 1, 1000, 1_000_000].some(
    (unit) =>
      cells.some((cell, index) => cell > 0 && status[index] === OK) &&
      cells.every((cell, index) => status[index] !== OK || isRounded(measure(index) / unit, cell)),
  );
}
