import type { NodeId } from '../engine/env.ts';
import type { Segment } from '../tcp/segment.ts';
import type { Call, CallEnd, CallStage, Point, ResponseFacts } from './call.ts';
import {
  TurnDecoder,
  type CallDecoder,
  type CallDecoderFactory,
  type CallDescription,
  type CallSink,
} from './call-decoder.ts';
import type { TransactionTracker } from './call-meaning.ts';
import type { ResponseJudge } from './exchange.ts';

const MAX_TEXT_LENGTH = 500;
const MAX_RESPONSE_LENGTH = 2000;
const MAX_COMMAND_LENGTH = 16_384;

/** The part of the call log that a connection reports to. */
export interface CallRecorder {
  /** Whether to set the `summary` of each segment. */
  readonly summarizes: boolean;
  readonly transactions: TransactionTracker;
  /** The nodes whose requests and responses are kept whole. */
  readonly keptNodes: ReadonlySet<NodeId>;
  now(): Point;
  /** Returns the decoder for a connection to this node. */
  findDecoder(server: NodeId): CallDecoderFactory | null;
  findJudge?(server: NodeId): ResponseJudge | undefined;
  hasIssued?(text: string): boolean;
  record(stage: CallStage, call: Call): void;
}

/** The messages that a process has just read from a socket. */
export interface LastRead {
  /** The incoming call that the process is now working for, if that is certain. */
  readonly parent: Call | null;
  /** The calls whose responses it has read. */
  readonly answered: readonly Call[];
}

/** A call or its response, with the stream offset at which it ends. */
interface Mark {
  readonly call: Call;
  readonly part: 'call' | 'start of response' | 'response';
  readonly offset: number;
}

/** One direction of a connection. */
class Stream {
  /** The number of bytes that have been transmitted at least once. */
  sentBytes = 0;
  /** The summaries of the segments by sequence number, which retransmissions reuse. */
  readonly summaries = new Map<number, string>();
  readonly inFlight: Mark[] = [];
  readonly unread: Mark[] = [];
  lastRead: LastRead = { parent: null, answered: [] };
}

/** Follows the calls of one TCP connection. */
export class ConnectionCalls implements CallSink {
  readonly #recorder: CallRecorder;
  readonly #number: number;
  readonly #client: NodeId;
  readonly #server: NodeId;
  readonly #port: number;
  readonly #toServer = new Stream();
  readonly #toClient = new Stream();
  readonly connect: Call;
  /** The calls after `connect`. */
  readonly calls: Call[] = [];
  /** The calls whose response the client has not read. */
  readonly #open = new Set<Call>();
  /** The calls that the current segment sends or answers. */
  readonly #carried = new Set<Call>();
  /** Null until the first byte, by which time the server has started. */
  #decoder: CallDecoder | null = null;
  #count = 0;
  #ending: Pick<Call, 'ended' | 'endedAt' | 'isAbandoned'> | null = null;

  constructor(recorder: CallRecorder, syn: Segment, client: NodeId, server: NodeId) {
    this.#recorder = recorder;
    this.#number = syn.connection;
    this.#port = syn.toPort;
    this.#client = client;
    this.#server = server;
    this.connect = this.add({
      protocol: 'tcp',
      kind: 'connect',
      text: 'connect',
      pattern: 'connect',
    });
  }

  get judge(): ResponseJudge | undefined {
    return this.#recorder.findJudge?.(this.#server);
  }

  get keepsBodies(): boolean {
    return this.#recorder.keptNodes.has(this.#client);
  }

  hasIssued(text: string): boolean {
    return this.#recorder.hasIssued?.(text) === true;
  }

  add(description: CallDescription): Call {
    const { protocol, text, pattern, command = text, kind = 'request' } = description;
    const isPush = kind === 'push';
    const isSetup = kind === 'connect' || kind === 'handshake';
    const call: Call = {
      connection: this.#number,
      from: isPush ? this.#server : this.#client,
      to: isPush ? this.#client : this.#server,
      port: this.#port,
      indexOnConnection: this.#count++,
      protocol,
      kind,
      text: limitText(text, MAX_TEXT_LENGTH),
      brief: description.brief,
      command: command.slice(0, MAX_COMMAND_LENGTH),
      pattern,
      body: description.body ?? null,
      http: description.http ?? null,
      payload: description.payload ?? null,
      effect: description.effect ?? (isSetup ? 'none' : isPush ? 'read' : 'unknown'),
      data: description.data ?? [],
      routine: description.routine ?? (isSetup ? 'setup' : null),
      intake: description.intake ?? null,
      transaction: null,
      sent: this.#recorder.now(),
      delivered: null,
      read: null,
      answered: null,
      returned: null,
      received: null,
      response: null,
      expectsResponse: description.expectsResponse ?? !isPush,
      ended: null,
      endedAt: null,
      isAbandoned: false,
      site: null,
      parent: null,
    };
    if (kind === 'request')
      this.#recorder.transactions.add(call, description.boundaries, description.transactionId);
    if (kind !== 'connect') {
      this.calls.push(call);
      this.#mark(isPush ? this.#toClient : this.#toServer, call, 'call');
    }
    if (call.expectsResponse) this.#open.add(Object.assign(call, this.#ending));
    if (protocol !== 'unknown') this.#carried.add(call);
    this.#recorder.record('sent', call);
    return call;
  }

  beginAnswer(call: Call, text: string, isError = false): void {
    if (call.answered === null) this.#mark(this.#toClient, call, 'start of response');
    this.#respond(call, text, isError);
  }

  answer(call: Call, text: string, isError = false, facts?: ResponseFacts): void {
    this.#respond(call, text, isError, facts);
    this.#mark(this.#toClient, call, 'response');
  }

  #respond(call: Call, text: string, isError: boolean, facts?: ResponseFacts): void {
    call.response = { text: limitText(text, MAX_RESPONSE_LENGTH), isError, ...facts };
    if (call.answered !== null) return;
    if (call.protocol !== 'unknown') this.#carried.add(call);
    call.answered = this.#recorder.now();
    this.#recorder.record('answered', call);
  }

  abandon(call: Call): void {
    if (this.#open.delete(call))
      Object.assign(call, { ended: 'reset', endedAt: this.#recorder.now(), isAbandoned: true });
  }

  #mark(stream: Stream, call: Call, part: Mark['part']): void {
    stream.inFlight.push({ call, part, offset: stream.sentBytes });
    if (this.#recorder.summarizes)
      call[part === 'call' ? 'endOffset' : 'responseEndOffset'] = stream.sentBytes;
  }

  onSegment(segment: Segment): void {
    const { type, fromClient, sequence, bytes } = segment;
    if (!fromClient && this.connect.answered === null) {
      const isRefused = type === 'tcp-rst';
      this.#respond(this.connect, isRefused ? 'ECONNREFUSED' : 'connected', isRefused);
    }
    if (bytes.length === 0) return;
    const stream = fromClient ? this.#toServer : this.#toClient;
    const repeatedBytes = stream.sentBytes - sequence;
    if (repeatedBytes < bytes.length) {
      stream.sentBytes = sequence + bytes.length;
      this.#carried.clear();
      this.#decode(
        fromClient,
        Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).subarray(repeatedBytes),
      );
      if (this.#recorder.summarizes && this.#carried.size > 0)
        stream.summaries.set(sequence, summarize(this.#carried, fromClient));
    }
    segment.summary = stream.summaries.get(sequence) ?? null;
  }

  #decode(fromClient: boolean, data: Buffer): void {
    this.#decoder ??= this.#recorder.findDecoder(this.#server)?.(this) ?? new TurnDecoder(this);
    try {
      if (fromClient) this.#decoder.fromClient(data);
      else this.#decoder.fromServer(data);
    } catch {
      // A program may send any bytes, and they must not end the run. No response will be
      // recognized from here on, so the open calls must not look as if their connection lost them.
      this.#open.clear();
      this.#decoder = new TurnDecoder(this);
      if (fromClient) this.#decoder.fromClient(data);
    }
  }

  onSynArrived(): void {
    if (this.connect.delivered !== null) return;
    this.connect.delivered = this.#recorder.now();
    this.#recorder.record('delivered', this.connect);
  }

  onConnected(): void {
    if (this.connect.ended === null || this.connect.response?.isError === true)
      this.#receive(this.connect);
  }

  onArrived(isClient: boolean, offset: number): void {
    const stream = isClient ? this.#toClient : this.#toServer;
    for (const mark of takeUntil(stream.inFlight, offset)) {
      const { call, part } = mark;
      if (part !== 'start of response') stream.unread.push(mark);
      if (part === 'call') {
        call.delivered = this.#recorder.now();
        this.#recorder.record('delivered', call);
      } else if (!call.isAbandoned) call.returned ??= this.#recorder.now();
    }
  }

  onRead(isClient: boolean, offset: number): void {
    const stream = isClient ? this.#toClient : this.#toServer;
    const marks = takeUntil(stream.unread, offset);
    for (const { call, part } of marks)
      if (part === 'response') this.#receive(call);
      else call.read = this.#recorder.now();
    const parents = new Set(
      marks.map(({ call, part }) => (part === 'response' ? call.parent : call)),
    );
    // Bytes that complete no message may be the body of the last request.
    const [parent = isClient ? null : stream.lastRead.parent] = parents;
    stream.lastRead = {
      parent: parents.size > 1 ? null : parent,
      answered: marks.filter(({ part }) => part === 'response').map(({ call }) => call),
    };
  }

  findLastRead(isClient: boolean): LastRead {
    return (isClient ? this.#toClient : this.#toServer).lastRead;
  }

  /** A response that arrived before the connection ended can still be read. */
  #receive(call: Call): void {
    call.received = this.#recorder.now();
    call.returned ??= call.received;
    Object.assign(call, { ended: null, endedAt: null, isAbandoned: false });
    this.#open.delete(call);
  }

  onEnded(ended: CallEnd, isAbandoned: boolean): void {
    if (this.#ending !== null) return;
    this.#ending = { ended, endedAt: this.#recorder.now(), isAbandoned };
    for (const call of this.#open) Object.assign(call, this.#ending);
  }
}

function takeUntil(marks: Mark[], offset: number): Mark[] {
  const index = marks.findIndex((mark) => mark.offset > offset);
  return marks.splice(0, index < 0 ? marks.length : index);
}

function limitText(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength)}...` : text;
}

function summarize(calls: ReadonlySet<Call>, fromClient: boolean): string {
  const texts = [...calls].map(({ kind, text, body, response }) => {
    if (!fromClient && kind !== 'push') return response!.text;
    return body === null ? text : `${text} ${body}`;
  });
  return limitText(texts.join('; '), MAX_TEXT_LENGTH);
}
