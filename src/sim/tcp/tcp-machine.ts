import type { NodeId } from '../engine/env.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { KernelNotification } from '../engine/kernel-notification.ts';
import type { SocketFaults } from '../engine/ports.ts';
import type { RandomStream } from '../engine/random.ts';
import type { EffectCounter } from '../network/link.ts';
import { TcpEnd, type ConnectionObserver, type SocketOwner } from './tcp-end.ts';
import { isLoopback, LOOPBACK, LOOPBACK_6 } from './addresses.ts';
import { NO_NUMBERS, reverseRoute, Segment, type Route } from './segment.ts';
import type { TcpDependencies } from './simulated-tcp.ts';
import { TcpListener, type ListenOptions } from './tcp-listener.ts';
import type { TcpOptions } from './tcp-options.ts';

/** The range of ephemeral ports on Linux. */
const FIRST_FREE_PORT = 32_768;
const LAST_FREE_PORT = 60_999;

/** The TCP stack of one machine, with its listeners and connections. */
export class TcpMachine implements SocketFaults {
  readonly host: NodeHost;
  readonly options: TcpOptions;
  /** The random stream that splits long writes into segments. */
  readonly segmentationStream: RandomStream;
  readonly #dependencies: TcpDependencies;
  readonly #ends = new Map<string, TcpEnd>();
  readonly #acceptedConnections = new Set<number>();
  readonly #listeners: TcpListener[] = [];
  /** Connections in TIME_WAIT, and the time until which late segments are still acknowledged. */
  readonly #timeWait = new Map<string, number>();
  #nextPort = FIRST_FREE_PORT;
  /** The number of requests of the process that received a response, in any protocol. */
  responseCount = 0;
  /** The number of connections that the listeners have accepted. */
  acceptedConnections = 0;
  /** Creates an observer for each connection that the process opens. */
  createObserver: ((end: TcpEnd) => ConnectionObserver) | null = null;
  /** The first port that the latest listening process opened. It is kept while the node is down. */
  lastPort: number | null = null;
  /** Called when a connection is refused because nothing listens on its port. */
  onRefused: ((from: NodeId, port: number) => void) | null = null;
  /** The machine that loopback addresses lead to. A health check uses that of its service. */
  localhost: TcpMachine = this;
  readonly #dnsFailures = new Set<EffectCounter>();
  /**
   * The incarnation at the last power loss. The machine is off from then until its next boot, and
   * before its first.
   */
  #offSince = 0;
  /** The segments that left at the latest instant at which any did. */
  #lastSent = { atUs: -1, segments: [] as Segment[] };

  constructor(dependencies: TcpDependencies, host: NodeHost) {
    this.#dependencies = dependencies;
    this.host = host;
    this.options = dependencies.options;
    this.segmentationStream = dependencies.simulation.streams.get(`tcp/${host.name}/cuts`);
    host.sockets = this;
  }

  get nowUs(): number {
    return this.host.nowUs;
  }

  get network(): TcpDependencies {
    return this.#dependencies;
  }

  get address(): string {
    return this.#dependencies.addressOf(this.host.id);
  }

  /** The ports on which the process listens. */
  get ports(): readonly number[] {
    return [...new Set(this.#listeners.map(({ port }) => port))];
  }

  /** The listening ports that the process chose itself, and so should use again after a restart. */
  get fixedPorts(): readonly number[] {
    return this.#listeners.filter(({ isEphemeral }) => !isEphemeral).map(({ port }) => port);
  }

  /** The outgoing connections that the process has not closed. */
  get outgoingConnections(): readonly TcpEnd[] {
    return [...this.#ends.values()].filter(
      ({ route, owner }) => route.fromClient && owner !== null,
    );
  }

  findClientEnd({ connection }: Pick<Route, 'connection'>): TcpEnd | null {
    return this.#ends.get(getRouteKey({ connection, fromClient: true })) ?? null;
  }

  findServerEnd({ connection }: Pick<Route, 'connection'>): TcpEnd | null {
    return this.#ends.get(getRouteKey({ connection, fromClient: false })) ?? null;
  }

  /** Whether this machine's process holds the server end of a client's connection. */
  serves({ route }: TcpEnd): boolean {
    const serverEnd = this.#ends.get(getRouteKey({ ...route, fromClient: false }));
    return serverEnd !== undefined && serverEnd.owner !== null;
  }

  /** Whether this outgoing connection is open here, although its server no longer has it. */
  isHalfOpen(end: TcpEnd): boolean {
    const server = this.#dependencies.machineOf(end.peer).findServerEnd(end.route);
    return end.isOpen && !end.isConnecting && server === null;
  }

  /**
   * Whether the process has read from this connection, but has neither written to it nor closed it.
   */
  isSilentOn({ route }: TcpEnd): boolean {
    const serverEnd = this.#ends.get(getRouteKey({ ...route, fromClient: false }));
    return (
      serverEnd !== undefined &&
      serverEnd.owner !== null &&
      serverEnd.bytesRead > 0 &&
      serverEnd.bytesWritten === 0
    );
  }

  get isOn(): boolean {
    return this.host.status !== 'down' || this.host.incarnation > this.#offSince;
  }

  // System calls.

  /** Starts listening. Returns null if the address is in use. */
  listen(
    options: ListenOptions,
    backlog: number,
    onConnection: (end: TcpEnd) => void,
  ): TcpListener | null {
    const isEphemeral = options.port === 0;
    const port = isEphemeral ? this.pickFreePort() : options.port;
    const listener = new TcpListener(
      this,
      { isEphemeral, ...options, port },
      backlog,
      onConnection,
    );
    if (this.#listeners.some((other) => other.conflictsWith(listener))) return null;
    // Promise jobs of a process that has just ended still run, and must leave nothing behind.
    if (!this.host.isDown) this.#listeners.push(listener);
    this.lastPort = this.#listeners[0]?.port ?? this.lastPort;
    return listener;
  }

  /**
   * Returns the error for using `localPort` to connect to `address` and `port`, or null if it is
   * available.
   */
  checkLocalPort(
    localPort: number,
    address: string,
    port: number,
  ): 'EADDRINUSE' | 'EADDRNOTAVAIL' | null {
    if (this.ports.includes(localPort)) return 'EADDRINUSE';
    const isDuplicate = this.outgoingConnections.some(
      ({ route }) =>
        route.fromPort === localPort && route.toPort === port && route.serverAddress === address,
    );
    return isDuplicate ? 'EADDRNOTAVAIL' : null;
  }

  /** Opens a connection. A `localPort` of 0 picks a free port. */
  connect(address: string, port: number, owner: SocketOwner, localPort = 0): TcpEnd {
    const published =
      isLoopback(address) && !this.localhost.ports.includes(port)
        ? this.#dependencies.hostTable.forward(port, this.localhost.host)
        : null;
    if (published !== null) {
      const destination = this.#dependencies.addressOf(published.node.id);
      return this.connect(destination, published.port, owner, localPort);
    }
    const peer = isLoopback(address) ? this.localhost.host.id : this.#dependencies.nodeAt(address);
    const route = {
      connection: this.#dependencies.nextConnection(),
      fromClient: true,
      fromPort: localPort === 0 ? this.pickFreePort() : localPort,
      toPort: port,
      serverAddress: address,
    };
    const end = new TcpEnd(this, peer, route);
    if (this.host.isDown) {
      end.dropSilently();
      return end;
    }
    end.owner = owner;
    end.observer = this.createObserver?.(end) ?? null;
    this.#ends.set(getRouteKey(route), end);
    end.connect();
    return end;
  }

  pickFreePort(): number {
    const isTaken = (port: number): boolean =>
      this.#listeners.some((listener) => listener.port === port) ||
      [...this.#ends.values()].some(({ route }) => route.fromClient && route.fromPort === port);
    do {
      this.#nextPort = this.#nextPort === LAST_FREE_PORT ? FIRST_FREE_PORT : this.#nextPort + 1;
    } while (isTaken(this.#nextPort));
    return this.#nextPort;
  }

  // Incoming segments.

  receive(from: NodeId, segment: Segment): void {
    const route = reverseRoute(segment);
    const key = getRouteKey(route);
    const end = this.#ends.get(key);
    if (end !== undefined) end.receive(segment);
    else if (segment.type === 'tcp-syn') this.#onSyn(from, route);
    else if (segment.type !== 'tcp-rst') this.#onLateSegment(from, segment, route, key);
  }

  #onSyn(from: NodeId, route: Route): void {
    this.host.simulation.callLog?.onSynArrived(route);
    const listener = this.#findListener(route) ?? this.#findLocalOnlyListener(from, route);
    if (listener === undefined) {
      this.onRefused?.(from, route.fromPort);
      this.send(from, new Segment('tcp-rst', route, NO_NUMBERS));
      return;
    }
    // A late copy would get a new initial sequence number, so its old data could not be replayed.
    if (this.#acceptedConnections.has(route.connection)) return;
    // Drop the SYN if the backlog is full. The client will retransmit it.
    if (listener.isFull) return;
    const end = new TcpEnd(this, from, route);
    this.#ends.set(getRouteKey(route), end);
    listener.addHalfOpen(end);
    end.accept();
  }

  /**
   * A service that listens only on loopback, as Fastify does by default, is meant to be called from
   * its own machine. Test clients and published ports stand for such callers.
   */
  #findLocalOnlyListener(from: NodeId, { fromPort }: Route): TcpListener | undefined {
    const isLocalOnly = this.#listeners.every(({ address }) => isLoopback(address));
    return isLocalOnly && this.#dependencies.hostTable.reachesLoopback(from, this.host, fromPort)
      ? this.#listeners.find(({ port }) => port === fromPort)
      : undefined;
  }

  #findListener({ serverAddress, fromPort, toPort }: Route): TcpListener | undefined {
    const onPort = this.#listeners.filter(({ port }) => port === fromPort);
    const matching = onPort.filter((listener) => listener.serves(serverAddress));
    // With SO_REUSEPORT, the client's port selects the listener.
    if (matching.length > 0) return matching[toPort % matching.length];
    // `localhost` resolves to 127.0.0.1 alone here; on most machines a client would try ::1 as
    // well.
    if (serverAddress === LOOPBACK) return onPort.find(({ address }) => address === LOOPBACK_6);
    return undefined;
  }

  /**
   * Responds to a segment for a connection that no longer exists: ACK in TIME_WAIT, and RST
   * otherwise.
   */
  #onLateSegment(from: NodeId, segment: Segment, route: Route, key: string): void {
    if ((this.#timeWait.get(key) ?? 0) < this.nowUs) {
      this.send(from, new Segment('tcp-rst', route, NO_NUMBERS));
    } else if (segment.type !== 'tcp-ack') {
      const acknowledged = segment.sequence + segment.length + (segment.type === 'tcp-fin' ? 1 : 0);
      this.send(from, new Segment('tcp-ack', route, { ...NO_NUMBERS, acknowledged }));
    }
  }

  // Services for sockets and listeners.

  send(to: NodeId, segment: Segment): void {
    this.host.whenThere(() => {
      this.host.simulation.callLog?.onSegment(this.host.id, to, segment);
      const { simulation } = this.#dependencies;
      if (this.#lastSent.atUs !== simulation.nowUs)
        this.#lastSent = { atUs: simulation.nowUs, segments: [] };
      this.#lastSent.segments.push(segment);
      simulation.transport.send(this.host.id, to, segment, 0);
    });
  }

  drawWriteDelayUs(end: TcpEnd): number {
    let delayUs = 0;
    for (const delay of this.#dependencies.writeDelays) delayUs += delay(end);
    return delayUs;
  }

  notify(notification: KernelNotification, atUs?: number): void {
    this.#dependencies.notify(this.host, notification, atUs);
  }

  setTimer(end: TcpEnd, atUs: number): void {
    this.#dependencies.setTimer(this.host.id, end, atUs);
  }

  accepted(end: TcpEnd): void {
    this.#acceptedConnections.add(end.route.connection);
    if (this.#listeners.some((listener) => listener.completeHandshake(end)))
      this.acceptedConnections += 1;
    else end.reset();
  }

  unlisten(listener: TcpListener): void {
    const at = this.#listeners.indexOf(listener);
    if (at >= 0) this.#listeners.splice(at, 1);
  }

  removeEnd(end: TcpEnd): void {
    this.#ends.delete(getRouteKey(end.route));
    for (const listener of this.#listeners) listener.removeHalfOpen(end);
    this.#reportLoss(end);
  }

  #reportLoss(end: TcpEnd): void {
    if (!end.route.fromClient) this.#dependencies.findClientEnd(end)?.observer?.peerLost();
  }

  enterTimeWait(end: TcpEnd): void {
    for (const [key, untilUs] of this.#timeWait) {
      if (untilUs >= this.nowUs) break;
      this.#timeWait.delete(key);
    }
    this.#timeWait.set(getRouteKey(end.route), this.nowUs + this.options.timeWaitUs);
  }

  // Process exits and faults.

  /**
   * Closes the sockets of a process that has exited. If it was killed while busy, its buffers hold
   * data that it had not yet written in simulated time, so they are reset.
   */
  processEnded(wasComputing = false): void {
    for (const listener of [...this.#listeners]) listener.close();
    for (const end of [...this.#ends.values()])
      if (wasComputing) end.reset();
      else end.close();
  }

  sendDelayed(): void {
    for (const end of [...this.#ends.values()]) end.sendDelayed();
  }

  /**
   * Takes back what left at this instant on a connection, and everything that left after it.
   * Returns false if nothing did.
   */
  unsend(connection: number): boolean {
    const { atUs, segments } = this.#lastSent;
    const sent = atUs === this.nowUs ? segments.filter(({ type }) => type !== 'tcp-ack') : [];
    const first = sent.findIndex((segment) => segment.connection === connection);
    if (first < 0) return false;
    for (const segment of sent.slice(first)) {
      this.#dependencies.middlebox.lose(segment);
      const end = this.#ends.get(getRouteKey(segment));
      if (end === undefined) continue;
      const peer = this.#dependencies.machineOf(end.peer);
      const peerEnd = peer.#ends.get(getRouteKey(reverseRoute(segment)));
      // A retransmission may repeat data that has arrived.
      end.truncate(Math.max(segment.sequence, peerEnd?.receivedOffset ?? Infinity));
    }
    return true;
  }

  resetConnections(): number {
    const ends = [...this.#ends.values()];
    for (const end of ends) {
      this.send(end.peer, new Segment('tcp-rst', end.route, NO_NUMBERS));
      end.receive(new Segment('tcp-rst', reverseRoute(end.route), NO_NUMBERS));
    }
    return ends.length;
  }

  setDnsFailure(effect: EffectCounter, isOn: boolean): void {
    if (isOn) this.#dnsFailures.add(effect);
    else this.#dnsFailures.delete(effect);
  }

  /** Whether a DNS lookup fails now. Each call counts as an effect of the active DNS faults. */
  isDnsFailing(): boolean {
    for (const effect of this.#dnsFailures) effect.count += 1;
    return this.#dnsFailures.size > 0;
  }

  /** Drops all connections silently. Peers only find out when they next send something. */
  losePower(): void {
    this.#offSince = this.host.incarnation;
    this.#listeners.length = 0;
    for (const end of [...this.#ends.values()]) {
      this.#reportLoss(end);
      end.dropSilently();
    }
    this.#timeWait.clear();
  }
}

/** The key includes the side, because one machine may hold both ends of a connection. */
function getRouteKey({ connection, fromClient }: Pick<Route, 'connection' | 'fromClient'>): string {
  return `${fromClient ? 'client' : 'server'} ${connection}`;
}
