import type { RunResult } from '../../scenario/index.ts';
import { Kind, Segment, type Trace, type TraceRow, type UnhashedAct } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import type { RunProbe } from '../html/run-probe.ts';
import type { Causes } from '../trace/causes.ts';
import type { CodeAct, RecordedMark } from './causal-past.ts';
import { listAffectedNodes } from './light-cone.ts';
import { visitStateChanges, type StateChange } from './state-changes.ts';

export interface IndexedRow extends TraceRow {
  readonly index: number;
}

/** The work of one node in one event, or a fault, or a lost message. */
export interface Action {
  /** The index of `trigger`. */
  readonly row: number;
  readonly trigger: IndexedRow;
  /** Its last row, which is in a later event if the process was blocked in between. */
  end: IndexedRow;
  readonly nodes: readonly number[];
  /** The sends, invocations, completions, crashes and changes of files. */
  readonly effects: IndexedRow[];
  readonly marks: RecordedMark[];
  /** The acts of the user's code, in their order. */
  readonly code: CodeAct[];
  /** Its timers and disk operations, which are shown only where the correct code differs. */
  readonly acts: Exclude<UnhashedAct, { kind: 'told' }>[];
  readonly changes: StateChange[];
  /** The history indexes of the operations that it works for. */
  readonly operations: Set<number>;
  /** The action that sent its message, or set its timer. */
  cause: Action | undefined;
  /** Set if its message arrived late, or had arrived before. */
  irregular?: { readonly sentUs: number; readonly isCopy: boolean };
}

/** A message is late if it takes this many times as long as most do. */
const LATE_FACTOR = 5;
const MIN_USUAL_US = 1_000;

/**
 * Lists the actions of a run, in the order of the trace. After `lastRow`, it lists only the deliveries
 * and losses of earlier messages, without their effects.
 */
export function listActions(
  result: RunResult,
  probe: RunProbe,
  causes: Causes,
  lastRow = Infinity,
): Action[] {
  const { trace } = result;
  const byKey = groupRows(result, causes, lastRow);
  const find = (row: number, node: number): Action | undefined =>
    row > lastRow ? undefined : byKey.get(toKey(trace.row(row).event, node, result));
  // On-demand marks tell an action in full, so they replace its other marks.
  for (const { row, node } of probe.marks) find(row, node)?.marks.splice(0);
  for (const mark of probe.marks) find(mark.row, mark.node)?.marks.push(mark);
  for (const { row, node, act } of probe.acts)
    if (act.kind !== 'told') find(row, node)?.acts.push(act);
  for (const one of probe.codeActs) find(one.row, one.node)?.code.push(one);
  // The state of an adapter's node only repeats its marks.
  if (result.scenario.subject.isOpaque !== true)
    visitStateChanges(probe.states(), lastRow, (row, node, changes) =>
      find(row, node)?.changes.push(...changes),
    );
  const actions = [...new Set(byKey.values())];
  markIrregularDeliveries(actions, trace, causes);
  const isHidden = (action: Action): boolean =>
    isRuntimeDetail(action.trigger, result) && isEmpty(action);
  for (const action of actions)
    if (action.cause !== undefined && isHidden(action.cause)) action.cause = action.cause.cause;
  return actions.filter((action) => !isHidden(action));
}

function toKey(event: number, node: number, { world }: RunResult): number {
  return event * (world.simulation.hosts.length + 1) + node + 1;
}

/** Returns the actions by event and node. That of a loss or a fault has a negative key. */
function groupRows(result: RunResult, causes: Causes, lastRow: number): Map<number, Action> {
  const { trace, scenario } = result;
  const names = [...scenario.servers, ...scenario.clients];
  const byKey = new Map<number, Action>();
  const byRow: Action[] = [];
  const latest: (Action | undefined)[] = [];
  const isArrivalOfEarlier = (index: number): boolean => {
    const { kind } = trace.row(index);
    return (kind === Kind.DELIVER || kind === Kind.DROP) && causes.findSend(index) <= lastRow;
  };
  for (let index = 0; index < trace.rows; index += 1) {
    if (index > lastRow && !isArrivalOfEarlier(index)) continue;
    const row = Object.assign(trace.row(index), { index });
    const isSeparate = row.kind === Kind.DROP || row.kind === Kind.FAULT_START;
    if (!isSeparate && row.node < 0) continue;
    const key = isSeparate ? -1 - index : toKey(row.event, row.node, result);
    const action = getOrCreate(
      byKey,
      key,
      (): Action =>
        findContinued(row, latest[row.node]) ?? {
          row: index,
          trigger: row,
          end: row,
          nodes: listAffectedNodes(row, names),
          effects: [],
          marks: [],
          code: [],
          acts: [],
          changes: [],
          operations: new Set(),
          cause: byRow[causes.findCause(index)],
        },
    );
    byRow[index] = action;
    const operation = causes.findOperation(index);
    if (operation >= 0) action.operations.add(operation);
    if (isSeparate) continue;
    // The kernel handles packets even while the process is blocked.
    const { payload, kind } = action.trigger;
    if (kind !== Kind.TCP_TIMER && !(payload instanceof Segment && payload.length === 0))
      latest[row.node] = action;
    action.end = row;
    if (row.kind === Kind.MARK)
      action.marks.push({ ...(row.payload as RecordedMark), row: index, node: row.node });
    else if (row.kind >= Kind.FIRST_INNER_KIND && !(row.payload instanceof Segment))
      action.effects.push(row);
  }
  return byKey;
}

/** A process continues its action after a blocking call, and when it reads what has just arrived. */
function findContinued({ kind, timeUs }: TraceRow, latest: Action | undefined): Action | undefined {
  const isRead =
    kind === Kind.SOCKET &&
    latest?.trigger.payload instanceof Segment &&
    latest.trigger.timeUs === timeUs;
  return kind === Kind.BUSY || isRead ? latest : undefined;
}

/** Whether it is a TCP packet, or the wake-up of a Node.js process. Only its effects make a step. */
export function isRuntimeDetail({ kind, payload }: TraceRow, { scenario }: RunResult): boolean {
  if (
    payload instanceof Segment ||
    [Kind.SOCKET, Kind.TCP_TIMER, Kind.FILE, Kind.BUSY].includes(kind)
  )
    return true;
  const isWakeUp =
    kind === Kind.TIMER || kind === Kind.WAKE || (kind === Kind.SYNCED && payload === null);
  return isWakeUp && scenario.subject.isOpaque === true;
}

export function isEmpty({ marks, changes, effects, code }: Action): boolean {
  return marks.length + changes.length + effects.length + code.length === 0;
}

export function hasEffect({ trigger, effects }: Action, test: (row: TraceRow) => boolean): boolean {
  return test(trigger) || effects.some(test);
}

export function hasUserLines({ code }: Action): boolean {
  return code.some(({ lines }) => lines.length > 0);
}

/** Whether the node does more than pass messages and write files. */
export function isNotable({ marks, code, effects }: Action): boolean {
  return (
    marks.length > 0 ||
    code.some(({ act }) => act.kind === 'told') ||
    effects.some(({ kind }) => kind === Kind.INVOKE || kind === Kind.COMPLETE)
  );
}

/** Whether the node goes on with the work of its cause, after a wait for its disk. */
export function isContinuation({ trigger, cause }: Action): boolean {
  const isOfDisk = trigger.kind === Kind.FILE || trigger.kind === Kind.SYNCED;
  return isOfDisk && cause?.trigger.node === trigger.node;
}

/** Returns the action that an action continues, directly or through others. */
export function findWorkStart(action: Action): Action {
  let start = action;
  while (isContinuation(start)) start = start.cause!;
  return start;
}

/** Actions of one shape differ only in their nodes and values. */
export function getShape({ trigger, marks, code, effects, changes }: Action): string {
  const getType = ({ kind, payload }: TraceRow): unknown =>
    (payload as { readonly type?: unknown } | null | undefined)?.type ?? kind;
  return JSON.stringify([
    trigger.kind,
    getType(trigger),
    marks.map(({ name }) => name),
    [...new Set(code.map(({ act, lines }) => `${act.kind} ${lines.join()}`))],
    [...new Set(effects.map(getType))],
    changes.length > 0,
  ]);
}

/** Whether the scenario, or the step of a fault, already says it. */
export function isImplied(action: Action): boolean {
  return isFirstStart(action) || repeatsFault(action);
}

/** Returns the time in transit beyond which a message is late. */
export function findLateUs(transitsUs: readonly number[]): number {
  const medianUs = Float64Array.from(transitsUs).sort()[transitsUs.length >> 1] ?? 0;
  return LATE_FACTOR * Math.max(MIN_USUAL_US, medianUs);
}

/** Yields the send row and the time in transit of every delivery of a run. */
export function* listTransits(
  trace: Trace,
  causes: Causes,
): Generator<{ readonly send: number; readonly transitUs: number }> {
  for (let index = 0; index < trace.rows; index += 1) {
    const { kind, timeUs } = trace.row(index);
    if (kind !== Kind.DELIVER) continue;
    const send = causes.findSend(index);
    yield { send, transitUs: timeUs - trace.row(send).timeUs };
  }
}

function markIrregularDeliveries(actions: readonly Action[], trace: Trace, causes: Causes): void {
  const lateUs = findLateUs(Array.from(listTransits(trace, causes), ({ transitUs }) => transitUs));
  const delivered = new Set<number>();
  for (const action of actions) {
    const { kind, payload, timeUs } = action.trigger;
    if (kind !== Kind.DELIVER || payload instanceof Segment) continue;
    const send = causes.findSend(action.row);
    const sentUs = trace.row(send).timeUs;
    const isCopy = delivered.has(send);
    if (isCopy || timeUs - sentUs > lateUs) action.irregular = { sentUs, isCopy };
    delivered.add(send);
  }
}

function isFirstStart({ trigger, effects }: Action): boolean {
  return (
    trigger.kind === Kind.START &&
    trigger.a <= 1 &&
    effects.every(({ kind }) => kind === Kind.FILE_CHANGE)
  );
}

function repeatsFault({ trigger: { kind }, effects, code }: Action): boolean {
  const losesWrites =
    code.length > 0 || effects.some((row) => row.kind === Kind.POWER_LOSS && row.a > 0);
  return (
    [Kind.CRASH, Kind.POWER_LOSS, Kind.PAUSE, Kind.RESUME, Kind.CLOCK].includes(kind) &&
    !losesWrites
  );
}
