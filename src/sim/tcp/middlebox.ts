import type { NodeId } from '../engine/env.ts';
import type { Route, SegmentNumbers, SegmentType } from './segment.ts';
import { NO_NUMBERS, reverseRoute, Segment } from './segment.ts';
import type { TcpEnd } from './tcp-end.ts';
import type { TcpMachine } from './tcp-machine.ts';

/** Decides whether a segment of a broken connection reaches its receiver, and may respond to it. */
type Filter = (segment: Segment, from: NodeId, to: NodeId) => boolean;

/**
 * Breaks single connections, as a firewall or a proxy between two machines does. It acts on
 * segments when they arrive, so it also catches those that are already in flight. Each method takes
 * the client's end of the connection.
 */
export class Middlebox {
  /** Each is called before a data segment arrives, and may still break its connection. */
  readonly watchers: Set<(segment: Segment, client: TcpEnd) => void> = new Set();
  readonly #machineOf: (node: NodeId) => TcpMachine;
  readonly #filters = new Map<number, Filter>();
  readonly #forged = new WeakSet<Segment>();
  readonly #lost = new WeakSet<Segment>();

  constructor(machineOf: (node: NodeId) => TcpMachine) {
    this.#machineOf = machineOf;
  }

  /** Returns whether an arriving segment is passed to its receiver. */
  admit(segment: Segment, from: NodeId, to: NodeId): boolean {
    if (this.#forged.has(segment)) return true;
    if (this.#lost.has(segment)) return false;
    if (this.watchers.size > 0 && segment.length > 0) {
      const client = this.#machineOf(segment.fromClient ? from : to).findClientEnd(segment);
      if (client !== null) for (const watch of [...this.watchers]) watch(segment, client);
    }
    return this.#filters.get(segment.connection)?.(segment, from, to) ?? true;
  }

  isBroken(client: TcpEnd): boolean {
    return this.#filters.has(client.number);
  }

  /** Discards one segment that is in flight. */
  lose(segment: Segment): void {
    this.#lost.add(segment);
  }

  /** Both sides get ECONNRESET. A client that is still connecting gets ECONNREFUSED. */
  reset(client: TcpEnd): void {
    this.forget(client);
    this.#forge('tcp-rst', client.peer, client.host.id, reverseRoute(client.route));
  }

  /** Resets only the server's side. The client finds out when it next sends something. */
  forget(client: TcpEnd): void {
    this.#findServerEnd(client)?.abort();
    this.#filters.set(client.number, (segment, from, to) => {
      // The server's last ACK still arrives, so the client has no reason to retransmit.
      if (segment.type === 'tcp-ack' || segment.type === 'tcp-rst') return !segment.fromClient;
      if (segment.fromClient) this.#forge('tcp-rst', to, from, reverseRoute(segment));
      return false;
    });
  }

  /** Discards every segment until the connection is broken in another way. */
  blackHole(client: TcpEnd): void {
    this.#filters.set(client.number, () => false);
  }

  /**
   * Both sides read a FIN after the data that they have received so far, as when a proxy closes its
   * two sockets. A client that is still connecting is accepted first.
   */
  close(client: TcpEnd): void {
    const server = this.#findServerEnd(client);
    if (server?.isConnecting === true) server.abort();
    const finOffsets = { client: client.receivedOffset, server: server?.receivedOffset ?? 0 };
    const windowBytes = this.#machineOf(client.peer).options.receiveBufferBytes;
    const closeSide = (from: NodeId, to: NodeId, route: Route, acknowledged: number): void => {
      const sequence = route.fromClient ? finOffsets.server : finOffsets.client;
      const type = !route.fromClient && client.isConnecting ? 'tcp-syn-ack' : 'tcp-fin';
      this.#forge(type, from, to, route, { sequence, acknowledged, windowBytes });
    };
    this.#filters.set(client.number, (segment, from, to) => {
      if (segment.type === 'tcp-rst') return false;
      const route = reverseRoute(segment);
      const end = segment.sequence + segment.length + Number(segment.type === 'tcp-fin');
      const finOffset = segment.fromClient ? finOffsets.client : finOffsets.server;
      // Data that a side sent before it saw the FIN is acknowledged, so that it reads a clean end.
      if (segment.acknowledged <= finOffset) closeSide(to, from, route, end);
      else if (segment.type === 'tcp-data') this.#forge('tcp-rst', to, from, route);
      else if (segment.type === 'tcp-fin')
        this.#forge('tcp-ack', to, from, route, { ...NO_NUMBERS, acknowledged: end });
      return false;
    });
    closeSide(client.peer, client.host.id, reverseRoute(client.route), server?.receivedOffset ?? 0);
    if (server?.isOpen === true)
      closeSide(client.host.id, client.peer, client.route, client.receivedOffset);
  }

  #findServerEnd(client: TcpEnd): TcpEnd | null {
    return this.#machineOf(client.peer).findServerEnd(client.route);
  }

  /** Sends a segment in the name of `from`. */
  #forge(
    type: SegmentType,
    from: NodeId,
    to: NodeId,
    route: Route,
    numbers: SegmentNumbers = NO_NUMBERS,
  ): void {
    const segment = new Segment(type, route, numbers);
    this.#forged.add(segment);
    this.#machineOf(from).host.simulation.transport.send(from, to, segment, 0);
  }
}
