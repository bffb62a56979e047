import { copyBytes } from '../../util/index.ts';
import type { CallLog } from '../calls/call-log.ts';
import { CHECK_INVARIANTS, invariant } from '../engine/invariant.ts';
import type { KernelNotification } from '../engine/kernel-notification.ts';
import type { SocketAct } from '../engine/unhashed-act.ts';
import { ByteQueue } from './byte-queue.ts';
import { DelayedWrites } from './delayed-writes.ts';
import { RetransmissionTimeout } from './retransmission-timeout.ts';
import { Segment, type Route, type SegmentType } from './segment.ts';
import type { TcpMachine } from './tcp-machine.ts';
import { MAX_SEGMENT_PACKETS, PACKET_BYTES, type KeepAlive } from './tcp-options.ts';

/** Observes the traffic on a connection that a process opened. */
export interface ConnectionObserver {
  /** Called when the process learns whether the connection was established. */
  connected(isOpen: boolean): void;
  sent(): void;
  /** Called just before the process reads bytes. */
  received(): void;
  /** Called when the peer's kernel drops the connection. This end may not know about it yet. */
  peerLost(): void;
  /** Called when the process learns that the peer has closed the connection, or that it broke. */
  ended?(): void;
}

/** The error codes that a socket call can fail with. */
export type TcpFailure = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT' | 'EPIPE';

/** The callbacks of the process that owns a socket. Each is called in a separate event. */
export interface SocketOwner {
  /** Called when connecting finishes. `failure` is null on success. */
  connected(failure: TcpFailure | null): void;
  received(bytes: Uint8Array): void;
  /** Called when the peer has sent FIN and all data has been read. */
  ended(): void;
  /** Called when a read fails. */
  failed(failure: TcpFailure): void;
  /**
   * Called after a partial {@link TcpEnd.write}, when there is buffer space or the next write would
   * fail.
   */
  writable(): void;
}

/** The first bytes that were written since the peer last sent data, and the time of that write. */
export interface PendingRequest {
  readonly bytes: Uint8Array;
  readonly sinceUs: number;
}

/** The maximum size of one read in Node.js. */
const READ_BYTES = 65_536;

/**
 * The kernel's state for one end of a TCP connection. It keeps running while the process is paused,
 * and after the process has closed the socket.
 */
export class TcpEnd implements KernelNotification {
  readonly name = 'socket';
  readonly route: Route;
  readonly peer: number;
  owner: SocketOwner | null = null;
  observer: ConnectionObserver | null = null;
  bytesRead = 0;
  /** The value of `bytesRead` when the owner ended its side, or null if it has not. */
  bytesReadAtShutdown: number | null = null;
  bytesWritten = 0;
  /**
   * The request that is waiting for a response, or null if nothing was written since the peer last
   * sent data.
   */
  pendingRequest: PendingRequest | null = null;
  /** The time at which this end last sent or received a segment. */
  lastSegmentUs = 0;
  readonly #machine: TcpMachine;
  readonly #timeout: RetransmissionTimeout;
  #state: 'asking' | 'asked' | 'open' | 'over' = 'asking';
  #failure: TcpFailure | null = null;
  /** Whether the process still has to be notified of the result of `connect`. */
  #isConnectPending = false;
  #isNotifyScheduled = false;

  // Send state. `#unacknowledged` holds the bytes from offset `#oldest`, and `#next` is the first
  // unsent offset.
  readonly #unacknowledged = new ByteQueue();
  #oldest = 0;
  #next = 0;
  #windowEnd = 0;
  /** The source line that wrote the bytes from each stream offset on. */
  readonly #lines: { readonly from: number; readonly line: string }[] = [];
  readonly #delayed = new DelayedWrites();
  #isShut = false;
  #finSent = false;
  #wantsWritable = false;
  /**
   * Bytes before this offset were in flight at the last timeout. Each new ACK retransmits the next
   * packet of them.
   */
  #lostUntil = 0;
  #rttSampleOffset = -1;
  #rttSampleStartUs = 0;

  // Receive state.
  readonly #unread = new ByteQueue();
  #outOfOrder: Segment[] = [];
  #expected = 0;
  #advertisedWindowEnd = 0;
  #peerShut = false;
  #hasReportedEof = false;
  #isReading = false;
  #holdCount = 0;

  // Timer state. At most one queued timer event is valid at a time.
  #retryAtUs = Infinity;
  #retries = 0;
  #keepAlive: KeepAlive | null = null;
  #lastReceivedUs = 0;
  #probes = 0;
  #timerAtUs = Infinity;

  constructor(machine: TcpMachine, peer: number, route: Route) {
    this.#machine = machine;
    this.#timeout = new RetransmissionTimeout(machine.options);
    this.peer = peer;
    this.route = route;
    this.#advertisedWindowEnd = machine.options.receiveBufferBytes;
  }

  /** Whether the peer has not acknowledged data in time. */
  get isRetransmitting(): boolean {
    return this.#retries > 0;
  }

  get host(): TcpMachine['host'] {
    return this.#machine.host;
  }

  get number(): number {
    return this.route.connection;
  }

  get #callLog(): CallLog | null {
    return this.host.simulation.callLog;
  }

  get isConnecting(): boolean {
    return this.#state === 'asking' || this.#state === 'asked';
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  get hasUnacknowledgedData(): boolean {
    return this.isOpen && this.#next > this.#oldest;
  }

  /** The stream offset up to which the peer's data has arrived. */
  get receivedOffset(): number {
    return this.#expected;
  }

  // System calls.

  connect(): void {
    this.#isConnectPending = true;
    this.#sendSyn('tcp-syn');
  }

  /**
   * Copies as many bytes as fit into the send buffer, and returns their number or an error code.
   * `line` is the source line in the user's code.
   */
  write(bytes: Uint8Array, line: string | null = null): number | TcpFailure {
    if (this.#state === 'over') {
      const failure = this.#failure ?? 'EPIPE';
      this.#failure = null;
      return failure;
    }
    const freeBytes = this.#machine.options.sendBufferBytes - this.#unacknowledged.length;
    const taken = Math.max(0, Math.min(freeBytes, bytes.length));
    // Copy the bytes, because the process may reuse its buffer.
    const written = copyBytes(bytes, 0, taken);
    if (line !== null) this.#recordLine(line);
    const delayUs = taken > 0 ? this.#machine.drawWriteDelayUs(this) : 0;
    if (delayUs > 0) this.#delayed.add(this.#written, this.#machine.nowUs + delayUs);
    this.#unacknowledged.push(written);
    if (taken > 0) this.#announce('write', this.bytesWritten, written);
    if (taken > 0) this.observer?.sent();
    if (taken > 0) this.pendingRequest ??= { bytes: written, sinceUs: this.#machine.nowUs };
    this.bytesWritten += taken;
    this.#wantsWritable = taken < bytes.length;
    this.#transmit();
    return taken;
  }

  #announce(kind: SocketAct['kind'], offset = 0, bytes?: Uint8Array, code?: string): void {
    const { id, simulation } = this.host;
    if (simulation.observer?.onSocketAct === undefined) return;
    const { connection, fromClient: isClient } = this.route;
    const act = { kind, connection, isClient, peer: this.peer, offset, bytes, code };
    simulation.observer.onSocketAct(id, act);
  }

  #recordLine(line: string): void {
    while ((this.#lines[1]?.from ?? Infinity) <= this.#oldest) this.#lines.shift();
    this.#lines.push({ from: this.#written, line });
  }

  /** Closes the write side. A FIN follows the buffered data. */
  shutdown(): void {
    if (!this.#isShut && !this.#hasReportedEof) this.#announce('close');
    this.bytesReadAtShutdown ??= this.bytesRead;
    this.#isShut = true;
    this.#transmit();
  }

  read(isReading: boolean): void {
    this.#isReading = isReading;
    this.#scheduleNotify();
  }

  /** Sets the keep-alive options. Null turns the probes off. */
  keepAlive(settings: KeepAlive | null): void {
    this.#keepAlive = settings;
    this.#probes = 0;
    this.#lastReceivedUs = this.#machine.nowUs;
    this.#setTimer();
  }

  /**
   * Closes the socket. Buffered data is still sent, but if there is unread data, the connection is
   * reset instead.
   */
  close(): void {
    this.#callLog?.onEnded(this.route, 'closed', true);
    this.owner = null;
    if (this.#state === 'over') return;
    if (this.#state !== 'open') this.#end();
    else if (this.#unread.length > 0) this.reset();
    else {
      this.shutdown();
      this.#endIfDone();
    }
  }

  reset(): void {
    this.#callLog?.onEnded(this.route, 'reset', true);
    this.owner = null;
    if (this.#state === 'over') return;
    this.sendDelayed();
    this.#send('tcp-rst');
    this.#end();
  }

  /**
   * Drops the connection silently, as in a power loss. No segment, timer or notification follows.
   */
  dropSilently(): void {
    this.#callLog?.onEnded(this.route, 'closed', true);
    this.owner = null;
    this.#end();
  }

  // Faults.

  /** Ends the connection as if a reset had arrived. The peer is not told. */
  abort(): void {
    this.#fail(this.#getResetError());
  }

  /** Keeps what arrives from the process, as a slow network would, until the result is called. */
  hold(): () => void {
    this.#holdCount += 1;
    return () => {
      this.#holdCount -= 1;
      this.#scheduleNotify();
    };
  }

  /** Sends the writes that a fault holds back. */
  sendDelayed(): void {
    if (this.#delayed.nextUs === Infinity) return;
    this.#delayed.release(Infinity);
    this.#transmit();
  }

  /** Forgets the data from this stream offset on, as if the process had never written it. */
  truncate(offset: number): void {
    if (this.#state !== 'open' || offset > this.#written) return;
    const kept = this.#unacknowledged.copy(0, offset - this.#oldest);
    this.#unacknowledged.drop(Infinity);
    this.#unacknowledged.push(kept);
    this.#delayed.release(Infinity);
    this.bytesWritten = this.#next = offset;
    this.#finSent = false;
  }

  // Incoming segments.

  accept(): void {
    this.#sendSyn('tcp-syn-ack');
  }

  receive(segment: Segment): void {
    this.#lastReceivedUs = this.lastSegmentUs = this.#machine.nowUs;
    this.#probes = 0;
    if (segment.type === 'tcp-rst') {
      this.#fail(this.#getResetError());
    } else if (segment.type === 'tcp-syn') {
      // The SYN was duplicated, or our SYN-ACK was lost.
      this.#send('tcp-syn-ack');
    } else if (segment.type === 'tcp-syn-ack') {
      if (this.#state === 'asking') this.#open(segment);
      this.#send('tcp-ack');
    } else if (this.#state !== 'asking') {
      // It belongs to an ended connection, which a late copy of its SYN has opened again.
      if (segment.acknowledged > this.#next) return;
      if (this.#state === 'asked') {
        this.#open(segment);
        this.#machine.accepted(this);
      }
      this.#acknowledge(segment);
      if (segment.type !== 'tcp-ack') this.#receiveData(segment);
    }
    if (CHECK_INVARIANTS) this.#checkInvariants();
  }

  /** Checks the send and receive accounting, in which a FIN counts as one byte. */
  #checkInvariants(): void {
    if (this.#state !== 'open') return;
    const { sendBufferBytes, receiveBufferBytes } = this.#machine.options;
    const sentBytes = this.#next - Number(this.#finSent);
    const receivedBytes = this.#expected - Number(this.#peerShut);
    invariant(this.#oldest <= this.#next, 'TCP: acknowledged <= sent');
    invariant(sentBytes <= this.bytesWritten, 'TCP: sent <= written');
    invariant(sentBytes <= this.#windowEnd, 'TCP: sent <= end of the send window');
    invariant(
      this.#unacknowledged.length === Math.max(0, this.bytesWritten - this.#oldest),
      'TCP: send buffer = written - acknowledged',
    );
    invariant(this.#unacknowledged.length <= sendBufferBytes, 'TCP: send buffer <= its limit');
    invariant(this.#unread.length <= receiveBufferBytes, 'TCP: receive buffer <= its limit');
    invariant(
      this.#unread.length === receivedBytes - this.bytesRead,
      'TCP: receive buffer = received - read',
    );
  }

  #open({ windowBytes }: Segment): void {
    this.#state = 'open';
    this.#windowEnd = windowBytes;
    this.#retryAtUs = Infinity;
    this.#resetBackoff();
    this.#scheduleNotify();
  }

  #acknowledge({ acknowledged, windowBytes }: Segment): void {
    this.#windowEnd = Math.max(this.#windowEnd, acknowledged + windowBytes);
    this.#retries = 0;
    if (acknowledged > this.#oldest) {
      this.#unacknowledged.drop(acknowledged - this.#oldest);
      this.#oldest = acknowledged;
      this.#resetBackoff();
      if (this.#rttSampleOffset >= 0 && acknowledged > this.#rttSampleOffset) {
        this.#timeout.addSample(this.#machine.nowUs - this.#rttSampleStartUs);
        this.#rttSampleOffset = -1;
      }
      this.#retryAtUs = Infinity;
      if (this.#oldest < this.#lostUntil) this.#retransmit();
      this.#scheduleNotify();
    }
    this.#transmit();
    this.#endIfDone();
  }

  #resetBackoff(): void {
    this.#timeout.resetBackoff();
    this.#retries = 0;
  }

  #receiveData(segment: Segment): void {
    const isNew = segment.sequence + segment.length > this.#expected;
    if (this.owner === null && this.#isShut && isNew && segment.length > 0) {
      // Data for a closed socket can never be read, so reset the connection.
      this.reset();
      return;
    }
    if (this.#state !== 'open') return;
    this.#outOfOrder.push(segment);
    for (;;) {
      const index = this.#outOfOrder.findIndex(({ sequence }) => sequence <= this.#expected);
      if (index < 0) break;
      const [next] = this.#outOfOrder.splice(index, 1);
      this.#append(next!);
    }
    this.#callLog?.onArrived(this.route, this.#expected);
    this.#send('tcp-ack');
    this.#scheduleNotify();
    this.#endIfDone();
  }

  #append({ type, sequence, bytes }: Segment): void {
    const newBytes = bytes.subarray(this.#expected - sequence);
    this.#unread.push(newBytes);
    if (newBytes.length > 0 && this.pendingRequest !== null) {
      this.pendingRequest = null;
      if (this.route.fromClient) this.#machine.responseCount += 1;
    }
    this.#expected += newBytes.length;
    if (type !== 'tcp-fin' || this.#peerShut || sequence !== this.#expected) return;
    this.#peerShut = true;
    this.#callLog?.onEnded(this.route, 'closed', false);
    this.#expected += 1;
  }

  #getResetError(): TcpFailure {
    if (this.#state === 'asking') return 'ECONNREFUSED';
    return this.#peerShut && !this.#isShut ? 'EPIPE' : 'ECONNRESET';
  }

  // Outgoing segments.

  #sendSyn(type: 'tcp-syn' | 'tcp-syn-ack'): void {
    this.#state = type === 'tcp-syn' ? 'asking' : 'asked';
    this.#send(type);
    this.#retryAtUs = this.#machine.nowUs + this.#timeout.us;
    this.#setTimer();
  }

  /** The stream offset after the last byte written so far. */
  get #written(): number {
    return this.#oldest + this.#unacknowledged.length;
  }

  #transmit(): void {
    if (this.#state !== 'open') return;
    const released = Math.min(this.#written, this.#delayed.offset);
    while (!this.#finSent && this.#next < Math.min(released, this.#windowEnd)) {
      const length = this.#pickSegmentSize(Math.min(released, this.#windowEnd) - this.#next);
      if (this.#rttSampleOffset < 0) {
        this.#rttSampleOffset = this.#next;
        this.#rttSampleStartUs = this.#machine.nowUs;
      }
      this.#sendBytes(this.#next, length);
      this.#next += length;
    }
    if (this.#isShut && !this.#finSent && this.#next === this.#written) {
      this.#finSent = true;
      this.#send('tcp-fin', this.#next);
      this.#next += 1;
    }
    const waits = this.#next > this.#oldest || released > this.#oldest;
    if (!waits) this.#retryAtUs = Infinity;
    else if (this.#retryAtUs === Infinity) this.#retryAtUs = this.#machine.nowUs + this.#timeout.us;
    this.#setTimer();
    if (CHECK_INVARIANTS) this.#checkInvariants();
  }

  /**
   * Returns the size of the next segment. Data larger than one packet is split at a random packet
   * boundary.
   */
  #pickSegmentSize(length: number): number {
    if (length <= PACKET_BYTES) return length;
    const packets = Math.min(MAX_SEGMENT_PACKETS, Math.ceil(length / PACKET_BYTES));
    return Math.min(length, this.#machine.segmentationStream.between(1, packets) * PACKET_BYTES);
  }

  #sendBytes(offset: number, length: number): void {
    this.#send('tcp-data', offset, this.#unacknowledged.copy(offset - this.#oldest, length));
  }

  /** Retransmits the oldest unacknowledged packet. */
  #retransmit(): void {
    // Karn's algorithm: a retransmitted segment gives no valid round-trip sample.
    this.#rttSampleOffset = -1;
    const length = Math.min(PACKET_BYTES, this.#unacknowledged.length, this.#next - this.#oldest);
    if (length > 0) this.#sendBytes(this.#oldest, length);
    else if (this.#finSent) this.#send('tcp-fin', this.#oldest);
    // The peer's window is zero, so send a window probe.
    else this.#probe();
  }

  #probe(): void {
    this.#send('tcp-data', this.#oldest);
  }

  #send(type: SegmentType, sequence: number = this.#next, bytes?: Uint8Array): void {
    const windowBytes = Math.max(0, this.#machine.options.receiveBufferBytes - this.#unread.length);
    this.#advertisedWindowEnd = this.#expected + windowBytes;
    this.lastSegmentUs = this.#machine.nowUs;
    const numbers = { sequence, acknowledged: this.#expected, windowBytes };
    const line = this.#lines.findLast(({ from }) => from <= sequence)?.line;
    this.#machine.send(this.peer, new Segment(type, this.route, numbers, bytes, line));
  }

  // Timers.

  #setTimer(): void {
    const aliveAtUs = this.#state === 'open' ? this.#probeAtUs() : Infinity;
    const atUs = Math.min(this.#retryAtUs, aliveAtUs, this.#delayed.nextUs);
    // An earlier pending event reschedules itself when it finds that it is too early.
    if (atUs >= this.#timerAtUs) return;
    this.#timerAtUs = atUs;
    this.#machine.setTimer(this, atUs);
  }

  /**
   * Returns the time of the next keep-alive probe. No probes are sent while data is unacknowledged.
   */
  #probeAtUs(): number {
    if (this.#keepAlive === null || this.#next > this.#oldest) return Infinity;
    return (
      this.#lastReceivedUs + this.#keepAlive.idleUs + this.#probes * this.#keepAlive.intervalUs
    );
  }

  /** Handles a timer event, and returns whether a retransmission, a probe or a delayed write is due. */
  isTimeUp(atUs: number): boolean {
    if (atUs !== this.#timerAtUs || this.#state === 'over') return false;
    this.#timerAtUs = Infinity;
    const { nowUs } = this.#machine;
    if (
      Math.min(this.#retryAtUs, this.#delayed.nextUs) <= nowUs ||
      (this.#state === 'open' && this.#probeAtUs() <= nowUs)
    )
      return true;
    this.#setTimer();
    return false;
  }

  onTimer(): void {
    if (this.#delayed.nextUs <= this.#machine.nowUs) {
      this.#delayed.release(this.#machine.nowUs);
      this.#transmit();
    } else if (this.#retryAtUs <= this.#machine.nowUs) this.#retry();
    else if (this.#probes === this.#keepAlive?.probes) this.#fail('ETIMEDOUT');
    else {
      this.#probes += 1;
      this.#probe();
    }
    if (this.#state !== 'over') this.#setTimer();
  }

  #retry(): void {
    const { synRetries, dataRetries } = this.#machine.options;
    if (this.#retries === (this.#state === 'open' ? dataRetries : synRetries)) {
      this.#fail('ETIMEDOUT');
      return;
    }
    this.#retries += 1;
    this.host.simulation.onDelay?.(Infinity);
    this.#timeout.backOff();
    if (this.#state === 'open') {
      this.#lostUntil = this.#next;
      this.#retransmit();
    } else {
      this.#send(this.#state === 'asking' ? 'tcp-syn' : 'tcp-syn-ack');
    }
    this.#retryAtUs = this.#machine.nowUs + this.#timeout.us;
  }

  // Connection teardown.

  #fail(failure: TcpFailure): void {
    if (this.route.fromClient && this.owner !== null) this.host.simulation.onDelay?.(Infinity);
    this.#callLog?.onEnded(this.route, failure === 'ETIMEDOUT' ? 'timeout' : 'reset', false);
    this.#failure = failure;
    this.#end();
    this.#scheduleNotify();
  }

  #end(): void {
    this.#state = 'over';
    this.#unacknowledged.drop(Infinity);
    this.#outOfOrder = [];
    this.#machine.removeEnd(this);
  }

  /** Moves to TIME_WAIT once both directions are closed and our FIN is acknowledged. */
  #endIfDone(): void {
    if (this.#state !== 'open' || this.owner !== null) return;
    if (!this.#peerShut || !this.#finSent || this.#oldest < this.#next) return;
    this.#end();
    this.#machine.enterTimeWait(this);
  }

  // Notifications to the process.

  #scheduleNotify(): void {
    if (this.#isNotifyScheduled || !this.#isDue()) return;
    this.#isNotifyScheduled = true;
    this.#machine.notify(this);
  }

  shouldDeliver(): boolean {
    this.#isNotifyScheduled = false;
    return this.#isDue();
  }

  #isDue(): boolean {
    if (this.owner === null) return false;
    if (this.#isConnectPending) return this.#state !== 'asking';
    return this.#isReadable() || this.#isWritable();
  }

  #isReadable(): boolean {
    if (!this.#isReading || this.#holdCount > 0) return false;
    return (
      this.#unread.length > 0 || (this.#peerShut ? !this.#hasReportedEof : this.#failure !== null)
    );
  }

  #isWritable(): boolean {
    if (!this.#wantsWritable) return false;
    return (
      this.#state === 'over' ||
      this.#unacknowledged.length <= this.#machine.options.sendBufferBytes / 2
    );
  }

  deliver(): void {
    const owner = this.owner!;
    if (this.#isConnectPending) {
      this.#isConnectPending = false;
      this.#callLog?.onConnected(this.route);
      this.#recordEvent(this.#failure !== null);
      if (this.#failure !== null) this.#announce('failure', 0, undefined, this.#failure);
      this.observer?.connected(this.#failure === null);
      owner.connected(this.#failure);
    } else if (this.#isReadable()) {
      this.#deliverReadable(owner);
    } else {
      this.#wantsWritable = false;
      owner.writable();
    }
    this.#scheduleNotify();
  }

  #recordEvent(isLost: boolean): void {
    const { id, simulation } = this.#machine.host;
    simulation.socketEvents.set(id, { peer: this.peer, atUs: simulation.nowUs, isLost });
  }

  #deliverReadable(owner: SocketOwner): void {
    this.#recordEvent(this.#unread.length === 0);
    if (this.#unread.length > 0) {
      const bytes = this.#unread.take(READ_BYTES);
      this.#announce('read', this.bytesRead, bytes);
      this.bytesRead += bytes.length;
      this.#reopenWindow();
      this.#callLog?.onRead(this.route, this.bytesRead);
      this.observer?.received();
      owner.received(bytes);
    } else if (this.#peerShut) {
      this.#hasReportedEof = true;
      if (!this.#isShut) this.#announce('end');
      this.observer?.ended?.();
      owner.ended();
    } else {
      const failure = this.#failure!;
      this.#failure = null;
      this.#announce('failure', 0, undefined, failure);
      this.observer?.ended?.();
      owner.failed(failure);
    }
  }

  /** Sends a window update when the window has grown by at least half of the receive buffer. */
  #reopenWindow(): void {
    const { receiveBufferBytes } = this.#machine.options;
    const windowEnd = this.#expected + receiveBufferBytes - this.#unread.length;
    if (this.#state === 'open' && windowEnd - this.#advertisedWindowEnd >= receiveBufferBytes / 2)
      this.#send('tcp-ack');
  }
}
