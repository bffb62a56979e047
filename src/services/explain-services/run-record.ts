import { type RunResult } from '../../scenario/index.ts';
import {
  CallLog,
  Kind,
  Segment,
  type Call,
  type FaultBegun,
  type NodeId,
  type Point,
  type Simulation,
  type TraceRow,
} from '../../sim/index.ts';
import { isRedirection } from '../../services/wire/index.ts';
import { SpanLog } from '../../report/trace/fault-spans.ts';
import { containsValue } from './clues.ts';
import { findInvariantRun } from '../invariants/run-state.ts';
import { getServerName } from '../fault-tolerance/service-state.ts';
import { ServiceActivity } from '../activity/service-activity.ts';

export type IndexedRow = TraceRow & { readonly index: number };

/** The calls, logs and faults of a finished run, indexed for the selection. */
export class RunRecord {
  readonly result: RunResult;
  readonly simulation: Simulation;
  readonly activity: ServiceActivity;
  /** The calls in the order in which they were sent, without the set-up and the invariants. */
  readonly calls: readonly Call[];
  /** The calls that the invariants made, and that services made for them. */
  readonly invariantCalls: readonly Call[];
  readonly spans = new SpanLog();
  readonly logs: IndexedRow[] = [];
  readonly fileChanges: IndexedRow[] = [];
  /** The exits and restarts of services and servers. */
  readonly processRows: IndexedRow[] = [];
  readonly #clientStarts: number[] = [];
  readonly #connects = new Map<number, Call>();
  readonly #serverPorts = new Map<number, number>();
  readonly #drops = new Map<number, TraceRow[]>();
  readonly #children = new Map<Call, Call[]>();

  /** The run needs a full trace, and a call log with sites. */
  constructor(result: RunResult) {
    this.result = result;
    this.simulation = result.world.simulation;
    this.activity = ServiceActivity.find(this.simulation)!;
    this.#indexRows();
    const [firstEvent, lastEvent] = this.#findInvariantPhase();
    const isInvariantCall = (call: Call): boolean => {
      const { from, sent } = getRoot(call);
      return this.isClient(from) && sent.event >= firstEvent && sent.event <= lastEvent;
    };
    const all = CallLog.of(this.simulation).calls;
    for (const call of all) {
      if (call.kind === 'connect') this.#connects.set(call.connection, call);
      if (call.parent !== null) append(this.#children, call.parent, call);
    }
    const afterSetup = all.filter((call) => !this.#isSetup(call));
    this.calls = afterSetup.filter((call) => !isInvariantCall(call));
    this.invariantCalls = afterSetup.filter(isInvariantCall);
  }

  #indexRows(): void {
    const { trace } = this.result;
    const down = new Set<NodeId>();
    const faultIds = new Set(this.result.faults.map(({ id }) => id));
    for (let index = 0; index < trace.keptRows(); index += 1) {
      const row = trace.row(index);
      const { kind, node, payload } = row;
      // The resilience checks repeat faults after the run. Those have no report, and explain nothing.
      if (kind !== Kind.FAULT_START || faultIds.has((payload as FaultBegun).fault.id))
        this.spans.note(index, row);
      if (kind === Kind.PRINT) this.logs.push({ ...row, index });
      else if (kind === Kind.FILE_CHANGE) this.fileChanges.push({ ...row, index });
      else if (kind === Kind.START && this.isClient(node)) this.#clientStarts.push(row.event);
      else if (kind === Kind.CRASH ? !this.isClient(node) : kind === Kind.START && down.has(node)) {
        down.add(node);
        this.processRows.push({ ...row, index });
      } else if (payload instanceof Segment) {
        if (kind === Kind.DROP) append(this.#drops, payload.connection, row);
        if (payload.type === 'tcp-syn') this.#serverPorts.set(payload.connection, payload.toPort);
      }
    }
  }

  /** The invariants run in a new process on a client's node, until the last of them is decided. */
  #findInvariantPhase(): readonly [firstEvent: number, lastEvent: number] {
    const outcomes = [...(findInvariantRun(this.simulation)?.outcomes.values() ?? [])];
    const lastEvent = Math.max(-1, ...outcomes.map(({ event }) => event));
    return [this.#clientStarts.findLast((event) => event <= lastEvent) ?? 0, lastEvent];
  }

  #isSetup(call: Call): boolean {
    const { originUs } = this.simulation;
    const end = call.expectsResponse ? (call.received ?? call.endedAt) : call.sent;
    return end !== null && call.sent.atUs < originUs && end.atUs <= originUs;
  }

  nameOf(node: NodeId): string {
    return this.simulation.nameOf(node);
  }

  isClient(node: NodeId): boolean {
    return this.activity.clients.has(node);
  }

  /** Whether the node is down at the end of the run. */
  isDown(node: NodeId): boolean {
    return this.simulation.hosts[node]!.isDown;
  }

  /** Whether the node runs the user's own program. */
  isService(node: NodeId): boolean {
    return this.activity.services.has(node);
  }

  /** Returns the calls that the receiver made to serve `call`. */
  getChildren(call: Call): readonly Call[] {
    return this.#children.get(call) ?? [];
  }

  /** Returns all calls of the call's request, or else of its transaction, in the order of sending. */
  getFlow(call: Call): Call[] {
    if (call.parent === null && call.transaction !== null) return [...call.transaction.calls];
    const flow = [getRoot(call)];
    for (const one of flow) flow.push(...this.getChildren(one));
    return flow.sort((a, b) => a.sent.event - b.sent.event);
  }

  isSameServer(a: Call, b: Call): boolean {
    return getServerName(this.simulation, a.to) === getServerName(this.simulation, b.to);
  }

  /** Whether a call failed, apart from errors that are part of the protocol and that its sender handled. */
  isRealFailure(call: Call): boolean {
    if (!hasFailed(call) || call.received === null) return hasFailed(call);
    const isHandled = call.parent === null || !hasFailed(call.parent);
    return call.routine !== 'optional' && !(isRedirection(call) && isHandled);
  }

  /** Whether the call ended because its sender went down. */
  isEndedByExit({ from, endedAt }: Call): boolean {
    return this.processRows.some(({ node, event }) => node === from && event === endedAt?.event);
  }

  listExits(node: NodeId, firstEvent: number, lastEvent: number): IndexedRow[] {
    return this.processRows.filter(
      (row) =>
        row.kind === Kind.CRASH &&
        row.node === node &&
        row.event >= firstEvent &&
        row.event <= lastEvent,
    );
  }

  getConnect(connection: number): Call | undefined {
    return this.#connects.get(connection);
  }

  getServerPort(connection: number): number | undefined {
    return this.#serverPorts.get(connection);
  }

  /** Returns the dropped segments of the call's connection while the call was open. */
  listDrops(call: Call): TraceRow[] {
    const drops = this.#drops.get(call.connection) ?? [];
    return drops.filter(({ event }) => event >= call.sent.event && event <= getEndEvent(call));
  }

  /** Whether any segment that reached the node contains the value. */
  hasReceived(receiver: NodeId, value: string): boolean {
    const { trace } = this.result;
    for (let index = 0; index < trace.keptRows(); index += 1) {
      const { kind, node, payload } = trace.row(index);
      if (kind !== Kind.DELIVER || node !== receiver || !(payload instanceof Segment)) continue;
      if (containsValue(Buffer.from(payload.bytes).toString(), value)) return true;
    }
    return false;
  }

  toElapsedUs({ atUs }: Point): number {
    return this.simulation.toElapsedUs(atUs);
  }

  /** Returns the row in which a segment of the connection was sent, or the event's first row. */
  findRow({ event }: Point, sentOn?: number): number {
    const { trace } = this.result;
    const first = Math.min(trace.firstRowOf(event), trace.keptRows() - 1);
    for (let index = first; sentOn !== undefined && index < trace.keptRows(); index += 1) {
      const { event: current, kind, payload } = trace.row(index);
      if (current !== event) break;
      if (kind === Kind.SEND && payload instanceof Segment && payload.connection === sentOn)
        return index;
    }
    return first;
  }
}

function append<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [item]);
  else list.push(item);
}

export function getRoot(call: Call): Call {
  return call.parent === null ? call : getRoot(call.parent);
}

/** Returns the event in which the call ended, or Infinity if it is still open. */
export function getEndEvent(call: Call): number {
  const end = call.expectsResponse ? (call.received ?? call.endedAt) : call.delivered;
  return end?.event ?? (call.expectsResponse ? Infinity : call.sent.event);
}

/** Whether the sender never got the response that it expected, or the message never arrived. */
export function isUnanswered(call: Call): boolean {
  return (call.expectsResponse ? call.received : call.delivered) === null;
}

export function hasFailed(call: Call): boolean {
  return isUnanswered(call) || call.response?.isError === true;
}

/** Whether the call carries the application's data, and does not just open a connection. */
export function isMessage({ kind }: Call): boolean {
  return kind === 'request' || kind === 'push';
}
