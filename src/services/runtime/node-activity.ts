import { stripVTControlCharacters } from 'node:util';

import type { PendingTimer } from '../node-internals/index.ts';
import {
  CallLog,
  LIBUV_PROBES,
  type Call,
  type ConnectionObserver,
  type OpenFile,
  type TcpEnd,
  type TcpMachine,
} from '../../sim/index.ts';
import { getRoute } from '../wire/index.ts';

/** Time for which a client waits on a dead connection before its first TCP keep-alive probe. */
const PROBE_DELAY_US = 1_000_000;
const MAX_TAIL_LINES = 15;
/** A whole stack trace would push its error message out of the last log lines. */
const MAX_TAIL_FRAMES = 5;
const STACK_FRAME = /^\s+at /;
/** A busy client is always in the middle of some request, but not of such an old one. */
const LONG_WAIT_US = 500_000;

/** A process exit that was not caused by an injected kill or stop. */
export interface ProcessExitRecord {
  readonly incarnation: number;
  readonly isAfterRestart: boolean;
  readonly code: number;
  readonly atUs: number;
  readonly event: number;
  readonly uptimeUs: number;
  readonly lastLogLine: string | null;
  /** The last uncaught exception or rejection of the process, even if a handler received it. */
  readonly uncaughtError?: unknown;
  isRestartedByPolicy?: boolean;
  /** The uncaught exception that ended the process, if its restart policy makes it acceptable. */
  toleratedError?: Error;
}

/** The response or connection that a process is waiting for. */
interface Wait {
  readonly text: string;
  readonly isEventStream?: boolean;
}

/** A SIGTERM that a process received. The times are true times. */
export interface StopRequest {
  readonly event: number;
  readonly atUs: number;
  /** When the process had started. */
  readonly startedUs: number;
  readonly hasHandler: boolean;
}

/** A request of the built-in client that failed before it had a connection. */
export interface UnsentRequest {
  readonly peer: number;
  readonly method: string;
  readonly path: string;
  readonly event: number;
}

/** The state of a connection that a process opened, or tried to open. Its calls are in the call log. */
export class OutboundConnection implements ConnectionObserver {
  readonly end: TcpEnd;
  isOpen = false;
  /** The true time at which the process last sent data, or else began to connect. */
  sentUs: number;
  /** The true time at which the process learned that the peer closed the connection, or that it broke. */
  endedUs: number | null = null;
  /** The event in which the client gave up. A response that arrives later is not a success. */
  abandonedEvent = Infinity;
  #hasSent = false;
  #hasReply = false;
  readonly #isClient: boolean;
  readonly #machine: TcpMachine;

  constructor(machine: TcpMachine, end: TcpEnd, isClient: boolean) {
    this.end = end;
    this.#machine = machine;
    this.sentUs = machine.nowUs;
    this.#isClient = isClient;
  }

  get calls(): readonly Call[] {
    return CallLog.of(this.#machine.host.simulation).listCalls(this.end.route.connection);
  }

  /** Whether the peer has sent data since the process last did. */
  get hasReply(): boolean {
    return this.#hasReply;
  }

  /** Whether an HTTP response is outstanding. */
  get isWaiting(): boolean {
    return this.#findOutstanding() !== undefined;
  }

  /** Whether it has carried data in a protocol other than HTTP. */
  get isOtherProtocol(): boolean {
    const [first] = this.calls;
    return first === undefined ? this.#hasReply && !this.#hasSent : first.http === null;
  }

  /** Describes what is outstanding, without the identifiers that would differ between runs. */
  describeWait(): Wait | null {
    const { peer, route } = this.end;
    const name = this.#machine.host.simulation.nameOf(peer);
    if (!this.isOpen) return { text: `a connection to ${name}:${route.toPort}` };
    if (this.isOtherProtocol)
      return this.#hasReply ? null : { text: `a response from ${name}:${route.toPort}` };
    const call = this.#findOutstanding();
    if (call === undefined) return null;
    const type = call.http!.response?.headers['content-type'] ?? '';
    const isEventStream = call.returned !== null && type.startsWith('text/event-stream');
    const rest = isEventStream ? 'event stream' : 'response to';
    const part = call.returned === null ? 'the response to' : `the end of the ${rest}`;
    return { text: `${part} ${getRoute(call)} from ${name}`, isEventStream };
  }

  #findOutstanding(): Call | undefined {
    return this.abandonedEvent === Infinity ? this.calls.findLast(isOutstanding) : undefined;
  }

  abandon(): void {
    this.abandonedEvent = this.#machine.host.simulation.trace.events;
  }

  connected(isOpen: boolean): void {
    this.isOpen = isOpen;
  }

  ended(): void {
    this.endedUs ??= this.#machine.nowUs;
  }

  sent(): void {
    this.sentUs = this.#machine.nowUs;
    this.#hasReply = false;
    this.#hasSent = true;
  }

  received(): void {
    this.#hasReply = true;
  }

  /**
   * A response from a machine that lost power never arrives. Keep-alive probes turn that into an
   * error, whichever HTTP library the client uses. A service has to set its own timeouts.
   */
  peerLost(): void {
    if (this.#isClient && this.isWaiting)
      this.end.keepAlive({ idleUs: PROBE_DELAY_US, ...LIBUV_PROBES });
  }
}

/** A gRPC stream counts as received from its first message on, although it is still open. */
function isOutstanding({ http, received, isAbandoned }: Call): boolean {
  if (http === null || isAbandoned || http.isReset === true) return false;
  return received === null || http.response?.isComplete !== true;
}

/** Records the connections and exits of one node's processes, for verdicts and summaries. */
export class NodeActivity {
  readonly machine: TcpMachine;
  readonly connections: OutboundConnection[] = [];
  readonly unsent: UnsentRequest[] = [];
  /** Connections whose request timed out after the service had read it. */
  readonly hung: TcpEnd[] = [];
  /** Host names and addresses outside the simulation that the node tried to reach. */
  readonly unknownHosts = new Set<string>();
  readonly exits: ProcessExitRecord[] = [];
  readonly stopRequests: StopRequest[] = [];
  /** The entry file of the latest process. */
  entry: string | undefined;
  /** Lists the timers of the latest process's main thread. */
  listTimers: () => readonly PendingTimer[] = () => [];
  /** Lists the files that the latest process has open. */
  listOpenFiles: () => Iterable<OpenFile> = () => [];
  /** Whether the latest process's main thread is resolving a host name. */
  hasPendingLookup: () => boolean = () => false;
  /** The client's function has returned or thrown. */
  hasFinished = false;
  /** The client's function only repeats its work, so the end of the run hides none of its code. */
  isRepeating = false;
  /** The client may send no further requests, because the run is about to end. */
  isClosing = false;
  /** Reset when a new process starts. */
  lastLogLine: string | null = null;
  /** The last lines of output, across restarts. */
  readonly logTail: string[] = [];
  #consecutiveFrames = 0;
  /** The text that the service's health check waits for. */
  awaitedText: string | undefined;
  stopSignal = 'SIGTERM';
  hasLoggedAwaitedText = false;
  /** The true time at which the current process started. */
  startedUs = 0;
  /** The pending calls of `sql`, `redis` and `mongodb`. */
  readonly queries = new Set<{ readonly text: string; readonly sentUs: number }>();
  /** The result of {@link describeLongWait} when the client was stopped for the invariants. */
  finalWait: Wait | null | undefined;
  /** By event. Unlike `exits`, it includes the exits that a fault asked for. */
  readonly exitStatuses = new Map<number, { code: number; signal: string | undefined }>();
  #isStopping = false;
  #uncaught: { readonly error: unknown } | null = null;

  constructor(machine: TcpMachine) {
    this.machine = machine;
  }

  /** Whether an HTTP response is outstanding on a connection that is still open. */
  get isWaiting(): boolean {
    const open = new Set(this.machine.outgoingConnections);
    return this.connections.some(({ end, isWaiting }) => isWaiting && open.has(end));
  }

  /** Describes the response that the process has been awaiting for a long time, if any. */
  describeLongWait(): Wait | null {
    if (this.finalWait !== undefined) return this.finalWait;
    const isOld = ({ sentUs }: { readonly sentUs: number }): boolean =>
      this.machine.nowUs - sentUs >= LONG_WAIT_US;
    const query = [...this.queries].findLast(isOld);
    if (query !== undefined) return { text: `the response to ${query.text}` };
    const open = new Set(this.machine.outgoingConnections);
    const waiting = this.connections.filter((one) => open.has(one.end) && isOld(one));
    return waiting.flatMap((connection) => connection.describeWait() ?? []).at(-1) ?? null;
  }

  recordUnsent(peer: number, method: string, path: string): void {
    const event = this.machine.host.simulation.trace.events;
    this.unsent.push({ peer, method, path, event });
  }

  recordStart(): void {
    this.hasFinished = false;
    this.queries.clear();
    this.lastLogLine = null;
    this.hasLoggedAwaitedText = false;
    this.startedUs = this.machine.nowUs;
    this.#isStopping = false;
    this.#uncaught = null;
  }

  recordUncaught(error: unknown): void {
    this.#uncaught = { error };
  }

  /** A fault has asked the process to stop, so its exit is expected. */
  recordStopRequest(): void {
    this.#isStopping = true;
  }

  /**
   * Skips the continuation lines of a stack trace or an inspected object, which are less
   * informative than the first line.
   */
  recordLogLine(line: string): void {
    this.#consecutiveFrames = STACK_FRAME.test(line) ? this.#consecutiveFrames + 1 : 0;
    const isKept = line.trim() !== '' && this.#consecutiveFrames <= MAX_TAIL_FRAMES;
    if (isKept && this.logTail.push(stripVTControlCharacters(line)) > MAX_TAIL_LINES)
      this.logTail.shift();
    if (this.awaitedText !== undefined)
      this.hasLoggedAwaitedText ||= stripVTControlCharacters(line).includes(this.awaitedText);
    const isContinuation = /^\s/.test(line) || !/[\p{L}\p{N}]/u.test(line);
    if (line.trim() !== '' && (!isContinuation || this.lastLogLine === null))
      this.lastLogLine = stripVTControlCharacters(line).trim();
  }

  recordExit(code: number, signal?: string): void {
    this.exitStatuses.set(this.machine.host.simulation.trace.events, { code, signal });
    if (this.#isStopping) return;
    const { incarnation, boots, nowUs, simulation } = this.machine.host;
    const { lastLogLine } = this;
    this.exits.push({
      incarnation,
      isAfterRestart: boots > 1,
      code,
      atUs: simulation.toElapsedUs(nowUs),
      event: simulation.trace.events,
      uptimeUs: nowUs - this.startedUs,
      lastLogLine,
      ...(this.#uncaught !== null && { uncaughtError: this.#uncaught.error }),
    });
  }

  /** Records the node's outbound connections. */
  observe(role: 'client' | 'service'): void {
    this.machine.createObserver = (end) => {
      const connection = new OutboundConnection(this.machine, end, role === 'client');
      this.connections.push(connection);
      return connection;
    };
  }
}

const activities = new WeakMap<TcpMachine, NodeActivity>();

/** Starts a new record for the node. Those who hold the old one see no further activity. */
export function resetActivity(machine: TcpMachine): NodeActivity {
  activities.delete(machine);
  return getActivity(machine);
}

export function getActivity(machine: TcpMachine): NodeActivity {
  let activity = activities.get(machine);
  if (activity === undefined) {
    activity = new NodeActivity(machine);
    activities.set(machine, activity);
  }
  return activity;
}
