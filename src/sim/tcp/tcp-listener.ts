import type { KernelNotification } from '../engine/kernel-notification.ts';
import { ANY_ADDRESS, ANY_ADDRESS_6, isIpv6 } from './addresses.ts';
import type { TcpEnd } from './tcp-end.ts';
import type { TcpMachine } from './tcp-machine.ts';

export interface ListenOptions {
  readonly address: string;
  readonly port: number;
  /** A listener on `::` also accepts IPv4 connections unless this is set. */
  readonly ipv6Only?: boolean;
  /** SO_REUSEPORT: listeners that all set it may share a port. */
  readonly reusePort?: boolean;
  /** True if the process asked for port 0, so the kernel chose the port. */
  readonly isEphemeral?: boolean;
}

/** A listening socket and its accept queue. */
export class TcpListener implements KernelNotification {
  readonly name = 'listener';
  readonly address: string;
  readonly port: number;
  readonly #options: ListenOptions;
  readonly #machine: TcpMachine;
  readonly #backlog: number;
  readonly #onConnection: (end: TcpEnd) => void;
  readonly #halfOpen = new Set<TcpEnd>();
  readonly #ready: TcpEnd[] = [];

  /** `backlog` is the maximum number of connections that wait to be accepted. */
  constructor(
    machine: TcpMachine,
    options: ListenOptions,
    backlog: number,
    onConnection: (end: TcpEnd) => void,
  ) {
    this.#machine = machine;
    this.address = options.address;
    this.port = options.port;
    this.#options = options;
    this.#backlog = backlog;
    this.#onConnection = onConnection;
  }

  get isEphemeral(): boolean {
    return this.#options.isEphemeral === true;
  }

  get number(): number {
    return this.port;
  }

  /** Whether it accepts connections that are made to `address`. */
  serves(address: string): boolean {
    if (this.address === ANY_ADDRESS_6) return isIpv6(address) || this.#options.ipv6Only !== true;
    return this.address === ANY_ADDRESS ? !isIpv6(address) : this.address === address;
  }

  conflictsWith(other: TcpListener): boolean {
    if (this.port !== other.port) return false;
    if (this.#options.reusePort === true && other.#options.reusePort === true) return false;
    return this.serves(other.address) || other.serves(this.address);
  }

  /** As on Linux, the queue holds one connection more than `backlog`. */
  get isFull(): boolean {
    return this.#halfOpen.size + this.#ready.length > this.#backlog;
  }

  addHalfOpen(end: TcpEnd): void {
    this.#halfOpen.add(end);
  }

  /**
   * Queues a connection whose handshake has completed. Returns false if it belongs to another
   * listener.
   */
  completeHandshake(end: TcpEnd): boolean {
    if (!this.#halfOpen.delete(end)) return false;
    this.#ready.push(end);
    this.#machine.notify(this);
    return true;
  }

  /** Removes a connection that ended during its handshake. */
  removeHalfOpen(end: TcpEnd): void {
    this.#halfOpen.delete(end);
  }

  shouldDeliver(): boolean {
    return this.#ready.length > 0;
  }

  deliver(): void {
    this.#onConnection(this.#ready.shift()!);
  }

  /** Stops listening, and resets all connections that have not been accepted. */
  close(): void {
    this.#machine.unlisten(this);
    for (const end of [...this.#halfOpen, ...this.#ready.splice(0)]) end.reset();
  }
}
