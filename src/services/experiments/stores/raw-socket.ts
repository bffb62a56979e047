import { EventEmitter } from 'node:events';

import type { SocketOwner, TcpEnd, TcpMachine } from '../../../sim/index.ts';

/** A connection without a process, which neither the client's record nor the call log includes. */
export class RawSocket extends EventEmitter implements SocketOwner {
  readonly #end: TcpEnd;
  #unsent: Buffer = Buffer.alloc(0);
  #isOpen = false;

  constructor(from: TcpMachine, to: TcpMachine, port: number) {
    super();
    const { simulation } = from.host;
    const { callLog } = simulation;
    const { createObserver } = from;
    // Both follow only the connections that they have seen open.
    [simulation.callLog, from.createObserver] = [null, null];
    this.#end = from.connect(to.address, port, this);
    [simulation.callLog, from.createObserver] = [callLog, createObserver];
  }

  write(bytes: Buffer): void {
    this.#unsent = Buffer.concat([this.#unsent, bytes]);
    this.writable();
  }

  destroy(): void {
    this.#isOpen = false;
    this.#end.close();
  }

  connected(failure: string | null): void {
    if (failure !== null) {
      this.ended();
      return;
    }
    this.#isOpen = true;
    this.#end.read(true);
    this.writable();
  }

  writable(): void {
    if (!this.#isOpen || this.#unsent.length === 0) return;
    const written = this.#end.write(this.#unsent);
    if (typeof written === 'number') this.#unsent = this.#unsent.subarray(written);
  }

  received(bytes: Uint8Array): void {
    this.emit('data', Buffer.from(bytes));
  }

  ended(): void {
    this.emit('close');
  }

  failed(): void {
    this.ended();
  }
}
