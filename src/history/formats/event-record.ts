import type { FieldReader } from '../fields/field-reader.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import { canonicalJson } from '../canonical-json.ts';
import { isLocalTime, type DateOrder, type WrittenTime } from './local-times.ts';
import { parseTimestamp, type Timestamp } from './timestamp.ts';
import type { Status } from '../history.ts';
import { inferArgument, isTransaction } from '../interpret/divide-value.ts';
import { normalizeTransaction } from '../interpret/transaction-values.ts';
import { parseKeyedValue } from '../keyed-value.ts';

/** One event as it was parsed, before validation. Missing fields are `undefined`. */
export interface EventRecord {
  readonly process: unknown;
  readonly type: unknown;
  readonly f: unknown;
  readonly key: unknown;
  readonly value: unknown;
  readonly timeUs: number;
  /** The rounding error of `timeUs` (see `Timestamp`). */
  readonly restUs?: number | undefined;
  /** The time as the file has it, if `timeUs` may lack it. */
  readonly writtenTime?: unknown;
  readonly error: unknown;
  /**
   * Jepsen's `:final? true`, which marks an operation invoked after the system became quiescent.
   */
  readonly final?: unknown;
  /** A process has one open operation in each lane. Defaults to 0. */
  readonly lane?: unknown;
  /** The lanes whose operations precede this one in their process, although they are still open. */
  readonly after?: unknown;
  readonly line: number;
  readonly column?: number | undefined;
}

export interface EventOptions {
  readonly file?: string | undefined;
  /** Values are `[key, value]` pairs of independent objects (jepsen.independent). */
  readonly independent?: boolean | undefined;
  /** With `time`, every event must have a valid timestamp. */
  readonly order?: 'line' | 'time' | undefined;
  readonly dateOrder?: DateOrder | undefined;
  /** Collects the times that can only be parsed at the end of the file. */
  readonly localTimes?: WrittenTime[] | undefined;
  /** Accepts incomplete histories, and records the necessary assumptions in the builder. */
  readonly assume?: boolean | undefined;
  readonly fields?: FieldReader;
}

export interface ReaderOptions extends EventOptions {
  readonly fields: FieldReader;
}

const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'];
const NEMESIS = 'nemesis';

/**
 * Validates and records one event. Returns false for a nemesis event, which is not part of the
 * history.
 */
export function recordEvent(
  builder: HistoryBuilder,
  event: EventRecord,
  options: EventOptions,
): boolean {
  const { process, line, column } = event;
  const type = typeof event.type === 'string' ? stripColon(event.type).toLowerCase() : event.type;
  if (process === NEMESIS || process === ':nemesis') return false;
  const position = { file: options.file, line, column };
  if (!(typeof process === 'string' || (typeof process === 'number' && Number.isInteger(process))))
    throw new HistoryError(
      position,
      process === undefined
        ? 'the event has no process'
        : `${canonicalJson(process)} is not a valid process`,
      'a "process" that is an integer or a string',
      process === undefined
        ? (describeUnmapped(options) ??
            'Give each client its own number, or write whole operations: {"client": 0, "op": "read", "value": 1, "start": 10, "end": 20}.')
        : 'Give each client its own number.',
    );
  if (!TYPES.includes(type))
    throw new HistoryError(
      position,
      type === undefined
        ? 'the event has no type'
        : `${canonicalJson(type)} is not a valid event type`,
      'a "type" of "invoke", "ok", "fail" or "info"',
      type === undefined
        ? (describeUnmapped(options) ??
            'Add the type, map its field with --field NAME=status, or write whole operations: {"client": 0, "op": "read", "value": 1, "start": 10, "end": 20}.')
        : 'Correct the type of this event.',
    );
  if (typeof event.lane === 'number') {
    recordLaneEvent(builder, event, process, options);
    return true;
  }
  const named = typeof event.f === 'string' ? stripColon(event.f) : event.f;
  const split =
    options.independent === true
      ? splitIndependent(event, named ?? builder.openFunction(process), position)
      : event;
  const f = named ?? (type !== 'invoke' || !Array.isArray(split.value) ? undefined : 'txn');
  if (f !== undefined && typeof f !== 'string')
    throw new HistoryError(
      position,
      `${canonicalJson(f)} is not a valid operation name`,
      'a name in "f"',
      FIX_F,
    );
  if (type === 'invoke') {
    if (f === undefined)
      throw new HistoryError(
        position,
        'the invocation has no operation name',
        'a name in "f"',
        FIX_F,
      );
    if (builder.startless)
      throw new HistoryError(
        position,
        `process ${process} invokes ${f}, but earlier completions had no invocation`,
        'an invocation for every completion, or for none',
        'The start of the file may be missing. Remove the completions that have no invocation, or add the missing lines.',
      );
    const value = f === 'txn' ? normalizeTransaction(split.value) : split.value;
    const index = builder.invoke(process, f, split.key, value, event.timeUs, line, column);
    if (event.restUs) builder.refineTime(index, false, event.restUs);
    keepLocalTime(event, 2 * index, options);
    if (event.final === true) builder.markFinal(index);
    return true;
  }
  // Some recorders keep only completions, and Elle accepts such histories, so an invocation is
  // synthesized.
  if (options.assume === true && (builder.startless || builder.length === 0)) {
    const name = f ?? (Array.isArray(split.value) ? 'txn' : undefined);
    if (name === undefined)
      throw new HistoryError(
        position,
        'the completion has no operation name',
        'a name in "f"',
        FIX_F,
      );
    const input = inferArgument(name.toLowerCase(), split.value, split.key === undefined);
    builder.completeAlone(process, name, split.key, normalizeTransaction(input), line);
    if (!isTransaction(split.value)) builder.keepUndivided(undefined, split.value, split.value);
  }
  const open = builder.openFunction(process);
  if (f !== undefined && open !== undefined && f.toLowerCase() !== open.toLowerCase())
    throw new HistoryError(
      position,
      `process ${process} completes a ${f}, but its open operation is a ${open}`,
      `a completion of the ${open}`,
      'Correct "f" on one of the two lines, or add the missing events between them.',
    );
  const value = open === 'txn' ? normalizeTransaction(split.value) : split.value;
  const error = event.error === undefined ? null : formatError(event.error);
  const index = builder.complete(process, type as Status, value, event.timeUs, error, line, column);
  if ((split.key ?? null) !== null && !builder.supplyKey(index, split.key))
    throw new HistoryError(
      position,
      `process ${process} completes an operation on the key ${canonicalJson(split.key)}, but invoked it on another`,
      'the same key on both lines',
      'Correct the key, or give each concurrent request its own process.',
    );
  if (event.restUs) builder.refineTime(index, true, event.restUs);
  keepLocalTime(event, 2 * index + 1, options);
  if (event.final === true) builder.markFinal(index);
  return true;
}

function keepLocalTime(record: EventRecord, event: number, { localTimes }: EventOptions): void {
  const { timeUs, writtenTime: text, line } = record;
  if (Number.isNaN(timeUs) && isLocalTime(text)) localTimes?.push({ text, line, event });
}

/** A record that lacks a part often has it under another name. */
function describeUnmapped({ fields }: EventOptions): string | undefined {
  const unused = fields?.describeUnused();
  return (
    unused &&
    `No role is known for ${unused}. Pass --field NAME=ROLE: a whole operation needs client, op, start and end, and an event needs client, op and status.`
  );
}

function recordLaneEvent(
  builder: HistoryBuilder,
  event: EventRecord,
  process: number | string,
  options: EventOptions,
): void {
  for (const lane of Array.isArray(event.after) ? event.after : [])
    builder.recordInLane(process, Number(lane), () => {
      builder.orderBeforeNext(process);
    });
  builder.recordInLane(process, Number(event.lane), () => {
    recordEvent(builder, { ...event, lane: undefined }, options);
  });
}

/** Strips the colon from a keyword that was converted to a JSON string, such as `:ok`. */
function stripColon(name: string): string {
  return name.startsWith(':') ? name.slice(1) : name;
}

/**
 * Parses the time of an event. `text` is the source text of a number that may not fit in a double.
 * @throws HistoryError if events are ordered by time and the value is not a valid time.
 */
export function parseEventTime(
  value: unknown,
  text: string | undefined,
  position: { readonly line: number; readonly column?: number | undefined },
  options: EventOptions,
): Timestamp | undefined {
  const timestamp = parseTimestamp(value, text);
  const isInvalid = timestamp === undefined && (value ?? null) !== null && !isLocalTime(value);
  if (isInvalid && options.order === 'time')
    throw new HistoryError(
      { file: options.file, line: position.line, column: position.column },
      `cannot parse the time ${canonicalJson(value)}`,
      'a number, or a date like 2024-05-01T12:00:00.123Z',
      'Use one format for all times, or pass --order line.',
    );
  return timestamp;
}

const FIX_F = 'Set "f" to the name of the operation: "read", "write", "cas", "enqueue", "txn", ...';

function splitIndependent(
  event: EventRecord,
  f: unknown,
  position: { file: string | undefined; line: number; column: number | undefined },
): { key: unknown; value: unknown } {
  const keyed = parseKeyedValue(event.value, String(f).toLowerCase());
  if (keyed !== undefined) return keyed;
  if (event.type !== 'invoke' && !Array.isArray(event.value)) return event;
  throw new HistoryError(
    position,
    'the value is neither a [key value] pair nor a map with a key and a value',
    'a pair, because the independent option is set',
    'Read the history without the independent option.',
  );
}

function formatError(error: unknown): string {
  return typeof error === 'string' ? error : canonicalJson(error);
}
