import { canonicalJson } from '../../canonical-json.ts';
import type { FieldReader } from '../../fields/field-reader.ts';
import { formatFieldOption, type Spell } from '../../fields/field-roles.ts';
import {
  addStatus,
  isError,
  parseHttpStatus,
  parseStatusWord,
  parseSuccess,
  STATUS_CHOICES,
  STATUS_FIX,
  type RowStatus,
} from '../../fields/status.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import type { Status } from '../../history.ts';
import { HistoryError, type SourcePlace } from '../../history-error.ts';
import { readCasPair, findCasFields } from '../../keyed-value.ts';
import { holdsResult, requiresArgument, returnsValue } from '../../interpret/divide-value.ts';
import { formatWord } from '../../interpret/word-outcomes.ts';
import type { PorcupineRequest } from '../porcupine-operation.ts';
import { COLUMNS, EVENT_TYPE, type Fields } from '../timed-operation.ts';

const HTTP_STATUS_NOTE =
  'Statuses were read as HTTP: 2xx succeeded, 4xx failed, and 202, 408, 499 and 5xx may have taken effect. A read with 404 found nothing.';

interface Row extends PorcupineRequest {
  /** The client and the times, under Porcupine's names. */
  readonly fields: Fields;
}

/** Parses CSV rows and single-object JSON operations. */
export class RowReader {
  readonly #reader: FieldReader;
  /**
   * The optional fields that some row provides. `#blankLines` has the first line that omits each
   * one.
   */
  readonly #provided = new Set<string>();
  readonly #blankLines = new Map<string, number | undefined>();
  #hasHttpStatus = false;
  #hasValues = false;
  /** The first operation that needed a value and had no column for it. */
  #valueless: { readonly f: string; readonly place: SourcePlace } | undefined;

  constructor(reader: FieldReader) {
    this.#reader = reader;
  }

  /**
   * Parses one row. `fields` must come from `FieldReader.map`.
   * @throws HistoryError if the status is not recognized.
   */
  parse(fields: Fields, position: SourcePlace, spell: Spell): Row {
    const used: string[] = [];
    const present = Object.keys(fields);
    const pick = (names: readonly string[]): string | undefined => {
      let name: string | undefined;
      for (const one of names) {
        if (!present.includes(one)) continue;
        const isFilled = (fields[one] ?? null) !== null;
        if (isFilled || name === undefined) name = one;
        if (isFilled) break;
      }
      if (name !== undefined) used.push(name);
      return name;
    };
    const read = (names: readonly string[]): unknown => fields[pick(names) ?? ''];
    const isEventType = typeof fields['type'] === 'string' && EVENT_TYPE.test(fields['type']);
    const name = read(isEventType ? COLUMNS.name.filter((one) => one !== 'type') : COLUMNS.name);
    if (typeof name !== 'string')
      throw new HistoryError(
        position,
        name === undefined
          ? 'the operation has no name'
          : `${canonicalJson(name)} is not a valid operation name`,
        'a name in "op"',
        'Name the operation: "read", "write", "cas", "txn", ... If another field has the name, pass --field NAME=op.',
      );
    const f = name.replace(/^:/, '');
    const plain = f.toLowerCase();
    const expectsResult = returnsValue(plain);
    const [argument, result] = [read(COLUMNS.argument), read(COLUMNS.result)];
    // The `value` column is the fallback for the argument or result. A null in it is a valid
    // result: nothing was found.
    const needsValue =
      ((holdsResult(plain, argument) ? result : argument) ?? null) === null ||
      (!expectsResult && argument === undefined);
    const cell = needsValue ? read(COLUMNS.value) : undefined;
    const value = needsValue ? (cell ?? readCasPair(fields) ?? cell) : undefined;
    if (value !== cell) used.push(...findCasFields(fields)!);
    const input = argument ?? value;
    const error = read(COLUMNS.error);
    const column = pick(isEventType ? [...COLUMNS.status, 'type'] : COLUMNS.status);
    const throwInvalidCell = (
      name: string,
      problem: string,
      expected: string,
      fix: string,
    ): never => {
      const subject = `${canonicalJson(fields[name])} in the column ${JSON.stringify(spell(name))}`;
      throw new HistoryError(position, `${subject} ${problem}`, expected, fix);
    };
    let parsedStatus: RowStatus | undefined;
    if (column !== undefined && (fields[column] ?? '') !== '')
      parsedStatus =
        this.#parseStatus(column, fields[column]) ??
        throwInvalidCell(column, 'is not a status', STATUS_CHOICES, STATUS_FIX);
    else if (
      !expectsResult &&
      typeof result === 'string' &&
      result !== input &&
      (parseStatusWord(result) ?? 'ok') !== 'ok'
    )
      throwInvalidCell(
        pick(COLUMNS.result)!,
        'looks like a status',
        'the result of the operation',
        `If the column holds the outcome of each operation, pass ${formatFieldOption(spell(pick(COLUMNS.result)!), 'status')}.`,
      );
    const end = read(COLUMNS.end);
    // An error without a status does not show that the operation had no effect, so the outcome is
    // unknown.
    if (parsedStatus === undefined && isError(error))
      this.#reader.errorsWithoutStatus.add(formatWord(error));
    if (parsedStatus === 'fail' && column !== 'type')
      this.#reader.noteFailure(fields, fields[column!], error);
    parsedStatus ??= isError(error) || (end ?? '') === '' ? 'info' : 'ok';
    const status: Status =
      parsedStatus === 'not-found' ? (expectsResult ? 'ok' : 'fail') : parsedStatus;
    if ([argument, result, value].some((one) => one !== undefined)) this.#hasValues = true;
    else if (
      status === 'ok' &&
      parsedStatus !== 'not-found' &&
      (expectsResult || requiresArgument(plain))
    )
      this.#valueless ??= { f: plain, place: position };
    const isNotFound = parsedStatus === 'not-found';
    const row = {
      fields: {
        clientid: read(COLUMNS.client),
        call: read(COLUMNS.begin),
        return: end,
      },
      f,
      key: read(COLUMNS.key),
      input: argument,
      output: isNotFound ? null : result,
      value: isNotFound && expectsResult ? undefined : value,
      cells: { value: value ?? findValueCell(fields), isNotFound },
      status,
      error: addStatus(isError(error) ? error : undefined, fields[column ?? ''], plain),
    };
    if (status !== 'fail' && plain === 'add')
      this.#noteBlank('"value" for its add', input, position);
    if (expectsResult ? status === 'ok' : status !== 'fail' && requiresArgument(plain))
      this.#noteBlank('"key"', row.key, position);
    // `splitbrain export` numbers its rows in this column.
    if (typeof fields['operation'] === 'number') {
      used.push('operation');
      this.#reader.isOwnExport ||= 'f' in fields && 'invokeus' in fields;
    }
    this.#reader.noteEnvelopes(fields, used, spell);
    this.#reader.noteUnused(fields, used, spell);
    return row;
  }

  /**
   * Returns the notes about all rows, and adds a gap if one lacks a part that others have.
   * @throws HistoryError when operations need values, and only
   * an unknown column can hold them.
   */
  finish(builder: HistoryBuilder): string[] {
    const unused = this.#reader.describeUnused();
    if (this.#valueless !== undefined && !this.#hasValues && unused !== undefined)
      throw new HistoryError(
        this.#valueless.place,
        `this ${this.#valueless.f} has no value, because there is no column "value"`,
        'a column "value", or the columns "input" and "output"',
        `Pass --field NAME=value for the column that holds the values; ${unused} could not be used.`,
      );
    for (const [part, line] of this.#blankLines)
      if (this.#provided.has(part))
        builder.addGap(
          'operations',
          `line ${line} has no ${part}, although other rows have one`,
          true,
        );
    return this.#hasHttpStatus ? [HTTP_STATUS_NOTE] : [];
  }

  #noteBlank(part: string, value: unknown, { line }: SourcePlace): void {
    if (value !== undefined && value !== null) this.#provided.add(part);
    else if (!this.#blankLines.has(part)) this.#blankLines.set(part, line);
  }

  #parseStatus(column: string, cell: unknown): RowStatus | undefined {
    if (column === 'ok' || column === 'success') return parseSuccess(cell);
    const http = parseHttpStatus(cell);
    this.#hasHttpStatus ||= http !== undefined;
    return http ?? parseStatusWord(cell);
  }
}

/** An empty cell is null, and a missing one is undefined. */
function findValueCell(fields: Fields): unknown {
  const cells = COLUMNS.value.map((name) => fields[name]).filter((cell) => cell !== undefined);
  return cells.find((cell) => cell !== null) ?? cells[0];
}
