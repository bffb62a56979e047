import type { NodeId } from '../engine/env.ts';
import type { Trace } from '../engine/trace.ts';
import type { Route, Segment } from '../tcp/segment.ts';
import type { Call, CallEnd, CallOrigin, CallStage } from './call.ts';
import { TransactionTracker } from './call-meaning.ts';
import { ConnectionCalls, type CallRecorder, type LastRead } from './connection-calls.ts';
import type { CallDecoderFactory } from './call-decoder.ts';
import type { ResponseJudge } from './exchange.ts';

export interface CallLogOptions {
  /** Whether to find the `site` and the `parent` of each call, which slows the run down. */
  readonly sites?: boolean;
  /** With `sites`, whether to also find the `files` of each call, which is slower still. */
  readonly files?: boolean;
}

export type CallListener = (stage: CallStage, call: Call) => void;

/** The parts of a simulation that its call log uses. */
interface LoggedSimulation {
  callLog: CallLog | null;
  readonly trace: Trace;
  readonly nowUs: number;
  readonly createCallDecoder: CallDecoderFactory | null;
  readonly serverDecoders: ReadonlyMap<NodeId, CallDecoderFactory>;
}

/**
 * Records the calls on all TCP connections of a simulation.
 * @internal
 */
export class CallLog {
  /** The calls in the order in which they were sent. */
  readonly calls: Call[] = [];
  /** The nodes whose requests and responses are kept whole, and not only their start. */
  readonly keptNodes: Set<NodeId> = new Set();
  hasSites = false;
  hasFiles = false;
  /** Returns undefined for a server without a `succeeded` function. */
  findJudge: (server: NodeId) => ResponseJudge | undefined = () => undefined;
  readonly #connections = new Map<number, ConnectionCalls>();
  readonly #listeners: CallListener[] = [];
  /** Listeners may reset a connection, so they are called only after a decoder has returned. */
  readonly #unannounced: (readonly [CallStage, Call])[] = [];
  readonly #recorder: CallRecorder;
  readonly #issued = new Set<string>();
  /** A busy process has called `connect` and `write` before the segments leave. */
  readonly #origins = new Map<number, CallOrigins>();

  /**
   * Returns the log of a simulation, and starts it if necessary. It ignores the connections that
   * are open by then, so call this before the first event.
   */
  static of(
    simulation: LoggedSimulation,
    { sites = false, files = false }: CallLogOptions = {},
  ): CallLog {
    const log = (simulation.callLog ??= new CallLog(simulation));
    log.hasSites ||= sites;
    log.hasFiles ||= files;
    return log;
  }

  private constructor(simulation: LoggedSimulation) {
    this.#recorder = {
      summarizes: simulation.trace.level === 'full',
      transactions: new TransactionTracker(),
      keptNodes: this.keptNodes,
      now: () => ({ event: simulation.trace.events, atUs: simulation.nowUs }),
      findDecoder: (server) =>
        simulation.serverDecoders.get(server) ?? simulation.createCallDecoder,
      findJudge: (server) => this.findJudge(server),
      hasIssued: (text) => this.#hasIssued(text),
      record: (stage, call) => {
        if (stage === 'sent') this.calls.push(call);
        if (this.#listeners.length > 0) this.#unannounced.push([stage, call]);
      },
    };
  }

  /** Returns the `connect` that opened the connection of a call. */
  findConnect({ connection }: Call): Call {
    return this.#connections.get(connection)!.connect;
  }

  /** Lists the calls that a connection has carried. */
  listCalls(connection: number): readonly Call[] {
    return this.#connections.get(connection)?.calls ?? [];
  }

  /** Calls `listener` in the event in which a call reaches a stage, before any segment leaves. */
  listen(listener: CallListener): void {
    this.#listeners.push(listener);
  }

  /** Describes the bytes that the process at this end of a connection has read last. */
  findLastRead({ connection, fromClient }: Route): LastRead | undefined {
    return this.#connections.get(connection)?.findLastRead(fromClient);
  }

  /** A process has opened a connection, or is about to write from this stream offset on. */
  onOrigin(
    { connection, fromClient }: Route,
    offset: number | 'connect',
    origin: CallOrigin,
  ): void {
    if (!fromClient || !this.hasSites) return;
    if (offset !== 'connect') {
      this.#origins.get(connection)?.add(offset, origin);
      return;
    }
    this.#origins.set(connection, new CallOrigins(origin));
    Object.assign(this.#connections.get(connection)?.connect ?? {}, origin);
  }

  // The TCP stack calls the following methods. A route is that of the socket concerned.

  onSegment(from: NodeId, to: NodeId, segment: Segment): void {
    const { connection, type } = segment;
    const known = this.calls.length;
    if (type === 'tcp-syn' && !this.#connections.has(connection)) {
      this.#connections.set(connection, new ConnectionCalls(this.#recorder, segment, from, to));
    }
    this.#connections.get(connection)?.onSegment(segment);
    if (this.hasSites && segment.fromClient)
      for (const call of this.calls.slice(known))
        this.#origins.get(connection)?.assign(call, segment.sequence + segment.length);
    this.#announce();
  }

  onSynArrived({ connection }: Route): void {
    this.#connections.get(connection)?.onSynArrived();
    this.#announce();
  }

  /** The process learns the result of `connect`. */
  onConnected({ connection }: Route): void {
    this.#connections.get(connection)?.onConnected();
  }

  /** The socket has received all bytes before `offset`. */
  onArrived({ connection, fromClient }: Route, offset: number): void {
    this.#connections.get(connection)?.onArrived(fromClient, offset);
    this.#announce();
  }

  /** The process reads the bytes before `offset`. */
  onRead({ connection, fromClient }: Route, offset: number): void {
    this.#connections.get(connection)?.onRead(fromClient, offset);
  }

  /** The socket will receive nothing more. `isLocal` means that its own process or machine did it. */
  onEnded({ connection, fromClient }: Route, end: CallEnd, isLocal: boolean): void {
    if (fromClient) this.#connections.get(connection)?.onEnded(end, isLocal);
  }

  #hasIssued(text: string): boolean {
    const issues = ({ http, response }: Call): boolean =>
      http?.response !== undefined &&
      [response?.text ?? '', ...Object.values(http.response.headers)].some((one) =>
        one.includes(text),
      );
    if (!this.#issued.has(text) && this.calls.findLast(issues) !== undefined)
      this.#issued.add(text);
    return this.#issued.has(text);
  }

  #announce(): void {
    if (this.#unannounced.length === 0) return;
    for (const [stage, call] of this.#unannounced.splice(0))
      for (const listener of this.#listeners) listener(stage, call);
  }
}

/** Remembers where the writes on one connection came from, until their bytes become calls. */
class CallOrigins {
  readonly #writes: { readonly offset: number; readonly origin: CallOrigin }[] = [];
  /** The origin of the connect, until the first request has been sent. */
  #opener: CallOrigin | null;

  constructor(opener: CallOrigin) {
    this.#opener = opener;
  }

  add(offset: number, origin: CallOrigin): void {
    this.#writes.push({ offset, origin });
  }

  /** Sets the origin of a call that the bytes before `endOffset` completed. */
  assign(call: Call, endOffset: number): void {
    while ((this.#writes[1]?.offset ?? Infinity) < endOffset) this.#writes.shift();
    const written = call.kind === 'connect' ? null : (this.#writes[0]?.origin ?? null);
    // A driver logs in and sends the first request for the code that needed the connection.
    Object.assign(call, written?.site == null ? (this.#opener ?? written) : written);
    if (call.kind === 'request') this.#opener = null;
  }
}
