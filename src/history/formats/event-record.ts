import type { HistoryBuilder } from '../history-builder.ts';
import { HistoryError } from '../history-error.ts';
import { canonicalJson } from '../canonical-json.ts';
import { momentOf, type Moment } from './moment.ts';
import type { Status } from '../history.ts';
import { keyedValue } from '../keyed-value.ts';

/** One event as a format spelled it, before it is checked. Fields that the line did not have are `undefined`. */
export interface EventRecord {
  readonly process: unknown;
  readonly type: unknown;
  readonly f: unknown;
  readonly key: unknown;
  readonly value: unknown;
  readonly timeUs: number;
  /** What a double leaves out of the time (see `Moment`). */
  readonly restUs?: number | undefined;
  readonly error: unknown;
  /** Jepsen's `:final? true`: asked after all had come to rest. */
  readonly final?: unknown;
  readonly line: number;
  readonly column?: number | undefined;
}

export interface EventOptions {
  readonly file?: string | undefined;
  /** Values are `[key, value]` pairs of independent objects (jepsen.independent). */
  readonly independent?: boolean | undefined;
  /** `time`: every event needs one that can be read. */
  readonly order?: 'line' | 'time' | undefined;
  /** Take histories that say less than they should, and note in the builder what was assumed. */
  readonly assume?: boolean | undefined;
}

const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'];
const NEMESIS = 'nemesis';
/** Whoever acquired must release: these stay with their process. */
export const OWNED: readonly string[] = ['acquire', 'release', 'lock', 'unlock'];

/** Records one event. Returns false when it is not a client's (the nemesis), and so no part of the history. */
export function recordEvent(
  builder: HistoryBuilder,
  event: EventRecord,
  options: EventOptions,
): boolean {
  const { process, line, column } = event;
  const type = typeof event.type === 'string' ? bareName(event.type).toLowerCase() : event.type;
  if (process === NEMESIS || process === ':nemesis') return false;
  const place = { file: options.file, line, column };
  if (!(typeof process === 'string' || (typeof process === 'number' && Number.isInteger(process))))
    throw new HistoryError(
      place,
      process === undefined
        ? 'an event without process'
        : `${canonicalJson(process)} is no process`,
      'a "process" that is an integer (or a name)',
      process === undefined
        ? 'Give each client its own number, or write whole operations: {"client": 0, "op": "read", "value": 1, "start": 10, "end": 20}.'
        : 'Give each client its own number.',
    );
  if (!TYPES.includes(type))
    throw new HistoryError(
      place,
      type === undefined ? 'an event without type' : `${canonicalJson(type)} is no event type`,
      'a "type" of "invoke", "ok", "fail" or "info"',
      'Correct the type of this event.',
    );
  const split = splitIndependent(event, options, place);
  const named = typeof event.f === 'string' ? bareName(event.f) : event.f;
  const f = named ?? (type !== 'invoke' || !Array.isArray(split.value) ? undefined : 'txn');
  if (f !== undefined && typeof f !== 'string')
    throw new HistoryError(place, `${canonicalJson(f)} is no function`, 'a name in "f"', FIX_F);
  if (type === 'invoke') {
    if (f === undefined)
      throw new HistoryError(place, 'an invocation without function', 'a name in "f"', FIX_F);
    if (builder.startless)
      throw new HistoryError(
        place,
        `process ${process} invokes ${f}, but earlier operations were completed and never invoked`,
        'an invocation for every completion, or for none',
        'Is the beginning of the file cut off? Cut it after its last orphaned completion, or add the missing lines.',
      );
    const value = f === 'txn' ? normalTransaction(split.value) : split.value;
    if (options.assume === true && builder.endedUnknown(process))
      builder.goOn(process, OWNED.includes(f));
    const index = builder.invoke(process, f, split.key, value, event.timeUs, line, column);
    if (event.restUs) builder.refineTime(index, false, event.restUs);
    if (event.final === true) builder.markFinal(index);
    return true;
  }
  // Recorders that keep answers only (Elle takes such histories): there is no invocation to answer.
  if (options.assume === true && (builder.startless || builder.length === 0)) {
    const asked = f ?? (Array.isArray(split.value) ? 'txn' : undefined);
    if (asked === undefined)
      throw new HistoryError(place, 'a completion without function', 'a name in "f"', FIX_F);
    if (builder.endedUnknown(process)) builder.goOn(process, OWNED.includes(asked));
    builder.completeAlone(process, asked, split.key, askedFor(asked, split.value), line);
  }
  const open = builder.openFunction(process);
  if (f !== undefined && open !== undefined && f.toLowerCase() !== open.toLowerCase())
    throw new HistoryError(
      place,
      `process ${process} completes a ${f}, but its open operation is a ${open}`,
      `a completion of the ${open}`,
      'Correct "f" on one of the two lines, or add the missing events between them.',
    );
  const value = open === 'txn' ? normalTransaction(split.value) : split.value;
  const error = event.error === undefined ? null : textOf(event.error);
  const index = builder.complete(process, type as Status, value, event.timeUs, error, line, column);
  if (event.restUs) builder.refineTime(index, true, event.restUs);
  if (event.final === true) builder.markFinal(index);
  return true;
}

/** `:ok` as `ok`: keywords that became strings on their way to JSON. */
function bareName(name: string): string {
  return name.startsWith(':') ? name.slice(1) : name;
}

/** What a completion alone says about its request: all but what was read. */
function askedFor(f: string, value: unknown): unknown {
  const normal = f === 'txn' ? normalTransaction(value) : value;
  if (f !== 'txn' || !Array.isArray(normal)) return normal;
  return normal.map((micro: unknown) =>
    Array.isArray(micro) && micro[0] === 'r' ? ['r', micro[1], null] : micro,
  );
}

/**
 * The time of an event as a format spelled it; `text` is a number's source where a double is too short.
 * @throws HistoryError when events are to be ordered by time and this is none.
 */
export function timeOf(
  value: unknown,
  text: string | undefined,
  place: { readonly line: number; readonly column?: number | undefined },
  options: EventOptions,
): Moment | undefined {
  const moment = momentOf(value, text);
  if (moment === undefined && options.order === 'time' && value !== undefined && value !== null)
    throw new HistoryError(
      { file: options.file, line: place.line, column: place.column },
      `the time ${canonicalJson(value)} cannot be read`,
      'a number, or a date like 2024-05-01T12:00:00.123Z',
      'Write every time in the same way, or order by line (the default).',
    );
  return moment;
}

const FIX_F = 'Name what the client did: "read", "write", "cas", "enqueue", "txn", ...';

function splitIndependent(
  event: EventRecord,
  options: EventOptions,
  place: { file: string | undefined; line: number; column: number | undefined },
): { key: unknown; value: unknown } {
  if (options.independent !== true) return event;
  const keyed = keyedValue(event.value);
  if (keyed !== undefined) return keyed;
  if (event.type !== 'invoke' && !Array.isArray(event.value)) return event;
  throw new HistoryError(
    place,
    'a value that is neither a [key value] pair nor a map of both',
    'a pair, because the history was said to hold independent keys',
    'Read it without the independent option.',
  );
}

/** Micro-operations under their short names: `["r", key, value]`, `["w", key, value]`, `["append", key, value]`. */
export function normalTransaction(value: unknown): unknown {
  if (!Array.isArray(value) || !value.some(hasLongName)) return value;
  return value.map((micro: unknown) =>
    hasLongName(micro) ? micro.with(0, micro[0] === 'read' ? 'r' : 'w') : micro,
  );
}

const hasLongName = (micro: unknown): micro is unknown[] =>
  Array.isArray(micro) && (micro[0] === 'read' || micro[0] === 'write');

function textOf(error: unknown): string {
  return typeof error === 'string' ? error : canonicalJson(error);
}
