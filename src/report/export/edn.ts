import {
  assignLanes,
  INFO,
  listEventsInOrder,
  type History,
  type Operation,
} from '../../history/index.ts';
import { listRecordingNodes } from '../../scenario/index.ts';
import { describeStartedFault } from '../text/describe-fault.ts';
import { collectSpans, type FaultSpan } from '../trace/fault-spans.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';

interface Entry {
  readonly timeUs: number;
  readonly fields: readonly string[];
}

/**
 * Writes a Jepsen history with one map per event, times in nanoseconds, and faults as nemesis
 * operations. As in the run itself, a timeout is `:info` and never `:fail`.
 * Values become `jepsen.independent` tuples if there are several
 * keys or if the operations need a key. The first line holds the options for `splitbrain check`.
 */
export function* exportEdn(run: RecordedRun): Generator<string> {
  const { history } = run.result;
  const { keys } = history.columns;
  const tupled = keys.length > 1 || (keys.length === 1 && needsKeys(history.columns.functions));
  yield '; splitbrain check --nil-read value --cas-fail compare-if-reported\n';
  if (keys.length === 1 && !tupled) yield `; one key: ${writeEdn(keys[0])}\n`;
  if (tupled) yield '; values are the [key value] tuples of jepsen.independent\n';
  let index = 0;
  for (const { timeUs, fields } of entriesInOrder(run, tupled)) {
    const time = Number.isNaN(timeUs) ? [] : [`:time ${timeUs * 1_000}`];
    yield `{:index ${index}, ${[...time, ...fields].join(', ')}}\n`;
    index += 1;
  }
}

/**
 * Without their keys, operations that a register does not have would not identify the data type.
 */
function needsKeys(functions: readonly string[]): boolean {
  return functions.some((f) => !['read', 'write', 'cas'].includes(f));
}

/**
 * Yields the client events in history order. Nemesis events and unknown outcomes are merged in by
 * time.
 */
function* entriesInOrder(run: RecordedRun, tupled: boolean): Generator<Entry> {
  const { history } = run.result;
  const lanes = assignLanes(history.columns);
  const processes = renumberProcesses(
    history,
    lanes,
    listRecordingNodes(run.result.scenario).length,
  );
  const events = Array.from(listEventsInOrder(history, lanes), (event) => ({
    ...clientEntry(history, event, processes[event >> 1]!, lanes[event >> 1]!, tupled),
    isInfo: (event & 1) === 1 && history.columns.status[event >> 1] === INFO,
  }));
  const floating = [...nemesisEntries(run), ...events.filter(({ isInfo }) => isInfo)];
  floating.sort((a, b) => a.timeUs - b.timeUs);
  // An unknown outcome is in both lists, and keeps the earlier of its two positions.
  const merged = new Set<Entry>();
  let next = 0;
  for (const entry of events) {
    while (next < floating.length && floating[next]!.timeUs < entry.timeUs)
      merged.add(floating[next++]!);
    merged.add(entry);
  }
  for (const entry of floating.slice(next)) merged.add(entry);
  yield* merged;
}

/**
 * Returns the `:process` of each operation. Jepsen's checkers require a new number after an
 * `:info` and for each lane. The number modulo `clients` identifies the client.
 */
function renumberProcesses({ columns }: History, lanes: Int32Array, clients: number): number[] {
  const newest = columns.processes.map(Number);
  const used = new Set(newest);
  const current = newest.map((number) => [number]);
  const allocate = (process: number): number => {
    while (used.has(newest[process]!)) newest[process]! += clients;
    used.add(newest[process]!);
    return newest[process]!;
  };
  return Array.from(columns.process, (process, index) => {
    const number = (current[process]![lanes[index]!] ??= allocate(process));
    if (columns.status[index] === INFO) current[process]![lanes[index]!] = allocate(process);
    return number;
  });
}

function clientEntry(
  history: History,
  event: number,
  process: number,
  lane: number,
  tupled: boolean,
): Entry {
  const operation = history.operation(event >> 1);
  const isInvoke = (event & 1) === 0;
  return {
    timeUs: isInvoke ? operation.invokeTimeUs : operation.completeTimeUs,
    fields: [
      `:process ${process}`,
      ...formatFields(operation, isInvoke, tupled),
      ...(process === operation.process ? [] : [`:original-process ${operation.process}`]),
      ...(lane === 0 ? [] : [`:lane ${lane}`]),
    ],
  };
}

/** As in Jepsen's clients, a response without a value repeats the value of the request. */
function formatFields(operation: Operation, isInvoke: boolean, tupled: boolean): string[] {
  const { status, f, key, input, output, error } = operation;
  const value = (isInvoke ? input : (output ?? input)) ?? null;
  return [
    `:type :${isInvoke ? 'invoke' : status}`,
    `:f ${keyword(f)}`,
    `:value ${writeEdn(tupled ? [key ?? null, value] : value)}`,
    ...(isInvoke || error === null ? [] : [`:error ${writeEdn(error)}`]),
  ];
}

function nemesisEntries(run: RecordedRun): Entry[] {
  const edges = collectSpans(run).faults.flatMap((span) => [
    { timeUs: span.startUs, word: 'start', span },
    ...(span.endUs === null ? [] : [{ timeUs: span.endUs, word: 'stop', span }]),
  ]);
  return edges.map(({ timeUs, word: edge, span }) => ({
    timeUs,
    fields: nemesisFields(edge, span),
  }));
}

function nemesisFields(edge: string, { fault, targets }: FaultSpan): string[] {
  return [
    ':process :nemesis',
    ':type :info',
    `:f ${keyword(`${edge}-${fault.action.kind}`)}`,
    `:value ${writeEdn(describeStartedFault({ fault, targets }))}`,
  ];
}

/** Converts a name to a keyword, replacing invalid characters with `-`. */
function keyword(name: string): string {
  return `:${name.replace(/[^\w*+!?<>=.-]/g, '-')}`;
}

/**
 * Serializes plain data as EDN. Strings stay strings, because a checker distinguishes `"x"` from
 * `:x`.
 */
function writeEdn(value: unknown): string {
  if (value === null || value === undefined) return 'nil';
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}N`;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return `[${value.map((item) => writeEdn(item)).join(' ')}]`;
  const pairs = Object.entries(value as Readonly<Record<string, unknown>>).map(
    ([name, field]) => `${JSON.stringify(name)} ${writeEdn(field)}`,
  );
  return `{${pairs.join(', ')}}`;
}
