import { canonicalJson } from '../canonical-json.ts';
import { recordEvent, type EventOptions } from '../formats/event-record.ts';
import type { PorcupineOperation } from '../formats/porcupine-operation.ts';
import type { EventTimes } from '../history.ts';
import type { HistoryBuilder } from '../history-builder.ts';
import { parseKeyedValue } from '../keyed-value.ts';
import { compareNumerics, type Numeric } from '../numeric.ts';
import {
  holdsResult,
  inferArgument,
  isTransaction,
  returnsValue,
  takesArgument,
} from './divide-value.ts';

/** Without clients, these share one process, because only its holder can release a lock. */
const LOCK_OPERATIONS: readonly string[] = ['acquire', 'release', 'lock', 'unlock'];
const REGISTER_OPERATIONS: readonly string[] = [
  'read',
  'get',
  'r',
  'write',
  'put',
  'w',
  'set',
  'cas',
];

/** Records operations that each have a start and an end, and returns those times. */
export function recordOperations(
  builder: HistoryBuilder,
  parsed: readonly PorcupineOperation[],
  options: EventOptions,
): EventTimes {
  const operations = sortByStart(parsed);
  const mayBeKeyed = options.independent === true || hasKeyedValues(operations);
  operations.forEach((operation, index) => {
    const { f, key, value, client, line, column } = operation;
    const name = f.toLowerCase();
    let { input, output, status } = operation;
    if (value !== undefined) {
      input ??= inferArgument(name, value, mayBeKeyed);
      if (holdsResult(name, value)) output ??= value;
    }
    if (operation.return === Infinity) {
      if (status === 'fail' || (status === 'ok' && returnsValue(name) && hasResult(input, output)))
        builder.addGap('operations', `the ${f} on line ${line} has an outcome but no end time`);
      status = 'info';
    }
    if (client === undefined) builder.addGap('clients', `line ${line} names no client`);
    const process = client ?? (LOCK_OPERATIONS.includes(name) ? '?' : `?${index}`);
    const { length } = builder;
    const record = (type: unknown, value: unknown, timeUs: number, error: unknown): void => {
      recordEvent(builder, { process, type, f, key, value, timeUs, error, line, column }, options);
    };
    builder.unusedCells?.pending.push(...operation.unused);
    record('invoke', input, operation.callUs, undefined);
    const { cells } = operation;
    if (cells !== undefined && builder.length > length && !isTransaction(cells.value)) {
      const isNotFound = cells.isNotFound && status !== 'info';
      builder.keepUndivided(operation.input, operation.output, cells.value, isNotFound);
    }
    record(status, output, operation.returnUs, operation.error);
  });
  const unclear = findUnclearValue(operations);
  if (unclear !== undefined)
    builder.addGap(
      'operations',
      `no operation has a result, unless it is a value such as that of the ${unclear.f} on line ${unclear.line} (use the fields "input" and "output")`,
      true,
    );
  return rankTimes(operations);
}

/** The operations of a custom model do not show whether their value is an argument or a result. */
function findUnclearValue(
  operations: readonly PorcupineOperation[],
): PorcupineOperation | undefined {
  return operations.some(
    ({ f, value, output }) => output !== undefined || holdsResult(f.toLowerCase(), value),
  )
    ? undefined
    : operations.find(
        ({ f, value }) => (value ?? null) !== null && !takesArgument(f.toLowerCase()),
      );
}

function hasResult(input: unknown, output: unknown): boolean {
  return (output ?? '') !== '' && canonicalJson(output) !== canonicalJson(input);
}

/**
 * Of operations that start together, those that may have taken no time come first, because the
 * others may have followed them. Otherwise they keep their order in the file.
 */
export function sortByStart(operations: readonly PorcupineOperation[]): PorcupineOperation[] {
  const lasts = ({ call, return: end }: PorcupineOperation): number =>
    Number(end !== Infinity && compareNumerics(call, end) < 0);
  return operations.toSorted((a, b) => compareNumerics(a.call, b.call) || lasts(a) - lasts(b));
}

/** Whether every value of a register could be a `[key value]` pair, and that affects the verdict. */
function hasKeyedValues(operations: readonly PorcupineOperation[]): boolean {
  const keys = new Set<string>();
  let showsKey = false;
  for (const { f, key, value } of operations) {
    const name = f.toLowerCase();
    const keyed = parseKeyedValue(value, name);
    if (key !== undefined || keyed === undefined || !REGISTER_OPERATIONS.includes(name))
      return false;
    keys.add(canonicalJson(keyed.key));
    showsKey ||= name === 'cas' ? !Array.isArray(keyed.key) : keyed.value === null;
  }
  return showsKey || keys.size > 1;
}

/** Returns the times themselves if doubles hold them all, and otherwise their ranks. */
function rankTimes(operations: readonly PorcupineOperation[]): EventTimes {
  const n = operations.length;
  const timestamps: Numeric[] = [];
  const written: unknown[] = [];
  const times = { invoke: new Float64Array(n), complete: new Float64Array(n), written };
  for (const operation of operations) {
    timestamps.push(operation.call, operation.return);
    written.push(operation.written[0], operation.written[1]);
  }
  if (timestamps.every((time) => typeof time === 'number')) {
    timestamps.forEach(
      (time, event) => ((event & 1 ? times.complete : times.invoke)[event >> 1] = time),
    );
    return times;
  }
  const order = Uint32Array.from({ length: 2 * n }, (_, event) => event).sort(
    (a, b) => compareNumerics(timestamps[a]!, timestamps[b]!) || a - b,
  );
  let rank = 0;
  order.forEach((event, index) => {
    if (index > 0 && compareNumerics(timestamps[order[index - 1]!]!, timestamps[event]!) < 0)
      rank++;
    (event & 1 ? times.complete : times.invoke)[event >> 1] =
      timestamps[event] === Infinity ? Infinity : rank;
  });
  return times;
}
