import {
  getFaultDefinition,
  Kind,
  type FaultBegun,
  type Trace,
  type TraceRow,
} from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import type { RunProbe } from '../html/run-probe.ts';
import type { Causes } from '../trace/causes.ts';
import type { RecordedMark } from './causal-past.ts';
import type { LightCone } from './light-cone.ts';
import { visitStateChanges, type StateChange } from './state-changes.ts';

/** The work of one node in one event, or a fault, or a lost message. */
export interface Action {
  /** The index of `trigger`. */
  readonly row: number;
  readonly trigger: TraceRow;
  readonly nodes: readonly number[];
  /** The sends, invocations, completions and crashes. */
  readonly effects: TraceRow[];
  readonly marks: RecordedMark[];
  readonly changes: StateChange[];
  /** The history indexes of the operations that it works for. */
  readonly operations: Set<number>;
  /** The action that sent its message, or set its timer. */
  readonly cause: Action | undefined;
  /** Set if its message arrived late, or had arrived before. */
  irregular?: { readonly sentUs: number; readonly isCopy: boolean };
}

/** A message is late if it takes this many times as long as most do. */
const LATE_FACTOR = 5;

/** Lists the actions in the cone, in the order of the trace. */
export function listActions(
  trace: Trace,
  probe: RunProbe,
  causes: Causes,
  cone: LightCone,
): Action[] {
  const byKey = new Map<string, Action>();
  const byRow: Action[] = [];
  const find = (row: number, node: number): Action | undefined =>
    byKey.get(`${trace.row(row).event} ${node}`);
  for (let index = 0; index < trace.rows; index += 1) {
    const row = trace.row(index);
    const isSeparate = row.kind === Kind.DROP || row.kind === Kind.FAULT_START;
    const key = isSeparate ? `${index}` : `${row.event} ${row.node}`;
    if (!byKey.has(key) && (!cone.has(index) || isShownByItsEffects(row))) continue;
    const action = getOrCreate(byKey, key, (): Action => ({
      row: index,
      trigger: row,
      nodes: cone.listNodes(index),
      effects: [],
      marks: [],
      changes: [],
      operations: new Set(),
      cause: byRow[causes.findCause(index)],
    }));
    byRow[index] = action;
    const operation = causes.findOperation(index);
    if (operation >= 0) action.operations.add(operation);
    if (row.kind === Kind.MARK)
      action.marks.push({ ...(row.payload as RecordedMark), row: index, node: row.node });
    else if (!isSeparate && row.kind >= Kind.FIRST_INNER_KIND) action.effects.push(row);
  }
  // On-demand marks tell an action in full, so they replace its other marks and its state.
  const told = new Set(probe.marks.map(({ row, node }) => find(row, node)));
  for (const action of told) action?.marks.splice(0);
  for (const mark of probe.marks) find(mark.row, mark.node)?.marks.push(mark);
  visitStateChanges(probe.states(), (row, node, changes) => {
    const action = find(row, node);
    if (action?.trigger.kind === Kind.START || !told.has(action)) action?.changes.push(...changes);
  });
  const actions = [...byKey.values()];
  markIrregularDeliveries(actions, trace, causes);
  return actions.filter((action) => !isFirstStart(action) && !repeatsFault(action));
}

function markIrregularDeliveries(actions: readonly Action[], trace: Trace, causes: Causes): void {
  const deliveries = actions
    .filter(({ trigger }) => trigger.kind === Kind.DELIVER)
    .map((action) => {
      const send = causes.findSend(action.row);
      const sentUs = trace.row(send).timeUs;
      return { action, send, sentUs, transitUs: action.trigger.timeUs - sentUs };
    });
  const usualUs = deliveries.map(({ transitUs }) => transitUs).sort((a, b) => a - b)[
    deliveries.length >> 1
  ]!;
  const delivered = new Set<number>();
  for (const { action, send, sentUs, transitUs } of deliveries) {
    const isCopy = delivered.has(send);
    if (isCopy || transitUs > LATE_FACTOR * usualUs) action.irregular = { sentUs, isCopy };
    delivered.add(send);
  }
}

function isShownByItsEffects({ kind, payload }: TraceRow): boolean {
  if (kind !== Kind.FAULT_START) return false;
  const { on, harmless } = getFaultDefinition((payload as FaultBegun).fault.action.kind);
  return on === 'messages' || harmless === true;
}

function isFirstStart({ trigger, effects }: Action): boolean {
  return trigger.kind === Kind.START && trigger.a <= 1 && effects.length === 0;
}

function repeatsFault({ trigger: { kind }, effects }: Action): boolean {
  const losesWrites = effects.some((row) => row.kind === Kind.POWER_LOSS && row.a > 0);
  return (
    [Kind.CRASH, Kind.POWER_LOSS, Kind.PAUSE, Kind.RESUME, Kind.CLOCK].includes(kind) &&
    !losesWrites
  );
}
