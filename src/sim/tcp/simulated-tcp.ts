// Overview: A TCP implementation on top of the simulated network, so that every network fault
// affects real client libraries. `tcp-end.ts` is the state machine of one socket, with the
// handshake, flow control, retransmission and keep-alive. `tcp-machine.ts` is the kernel of one
// machine, and `tcp-listener.ts` is its accept queue. This file assigns addresses and routes
// segments.

import type { NodeId } from '../engine/env.ts';
import { DELIVER, DROP, DROP_REASONS, SOCKET, TCP_TIMER } from '../engine/event-kind.ts';
import type { NodeHost } from '../engine/node-host.ts';
import { KernelNotifier, type KernelNotification } from '../engine/kernel-notification.ts';
import type { Simulation } from '../engine/simulation.ts';
import { HostTable } from './host-table.ts';
import { Middlebox } from './middlebox.ts';
import { Segment } from './segment.ts';
import type { TcpEnd } from './tcp-end.ts';
import { TcpMachine } from './tcp-machine.ts';
import { TCP_DEFAULTS, type TcpOptions } from './tcp-options.ts';

/** The parts of {@link SimulatedTcp} that one machine's TCP stack uses. */
export type TcpDependencies = Pick<
  SimulatedTcp,
  | 'simulation'
  | 'options'
  | 'hostTable'
  | 'middlebox'
  | 'writeDelays'
  | 'machineOf'
  | 'addressOf'
  | 'nodeAt'
  | 'findClientEnd'
  | 'nextConnection'
  | 'notify'
  | 'setTimer'
>;

/** Returns how long a fault holds back the data that is written to a socket now. */
export type WriteDelay = (end: TcpEnd) => number;

/**
 * TCP between the nodes of a simulation. Segments are ordinary network messages, so all link faults
 * apply. Create this after all nodes are added and before the first event.
 */
export class SimulatedTcp {
  readonly simulation: Simulation;
  readonly options: TcpOptions;
  readonly hostTable: HostTable;
  readonly middlebox: Middlebox = new Middlebox((node) => this.machineOf(node));
  readonly writeDelays: Set<WriteDelay> = new Set();
  readonly #notifier: KernelNotifier;
  readonly #machines: readonly TcpMachine[];
  #connections = 0;

  constructor(simulation: Simulation, options: Partial<TcpOptions> = {}) {
    this.simulation = simulation;
    this.options = { ...TCP_DEFAULTS, ...options };
    this.hostTable = new HostTable(simulation);
    this.#machines = simulation.hosts.map((host) => new TcpMachine(this, host));
    this.#notifier = new KernelNotifier(simulation, SOCKET, 'socket I/O');
    simulation.on(TCP_TIMER, (slot) => {
      this.#onTimer(slot);
    });
    this.#interceptHosts();
  }

  machineOf(node: NodeId): TcpMachine {
    return this.#machines[node]!;
  }

  /** Returns the IPv4 address of a node. */
  addressOf(node: NodeId): string {
    return `10.0.${(node + 1) >> 8}.${(node + 1) & 0xff}`;
  }

  /** Returns the node with this address, or -1 if there is none. */
  nodeAt(address: string): NodeId {
    return this.#machines.findIndex(({ host }) => this.addressOf(host.id) === address);
  }

  /**
   * Returns the client's end of a server-side socket, or null if the client's kernel has dropped
   * it.
   */
  findClientEnd({ peer, route }: TcpEnd): TcpEnd | null {
    return this.machineOf(peer).findClientEnd(route);
  }

  /** Delays writes until the returned function is called. The last such call sends those that wait. */
  delayWrites(delay: WriteDelay): () => void {
    this.writeDelays.add(delay);
    return () => {
      this.writeDelays.delete(delay);
      if (this.writeDelays.size === 0) for (const machine of this.#machines) machine.sendDelayed();
    };
  }

  nextConnection(): number {
    this.#connections += 1;
    return this.#connections;
  }

  notify(host: NodeHost, notification: KernelNotification, atUs?: number): void {
    this.#notifier.notify(host, notification, atUs);
  }

  setTimer(node: NodeId, end: TcpEnd, atUs: number): void {
    this.simulation.schedule(atUs, TCP_TIMER, node, -1, end.number, 0, { end, atUs });
  }

  /**
   * Intercepts deliveries and crashes, because a kernel handles segments even when its process is
   * paused or has exited.
   */
  #interceptHosts(): void {
    const { simulation } = this;
    const deliver = simulation.deliver.bind(simulation);
    const deliverOrReceive: typeof deliver = (node, from, call, digest, message) =>
      message instanceof Segment
        ? this.#receive(node, from, digest, message)
        : deliver(node, from, call, digest, message);
    simulation.deliver = deliverOrReceive;
    for (const machine of this.#machines) {
      const { host } = machine;
      const crash = host.crash.bind(host);
      const crashMachine: typeof crash = (cause, reason) => {
        const wasUp = host.status !== 'down';
        const wasComputing = host.isComputing;
        crash(cause, reason);
        if (cause === 'power-loss') machine.losePower();
        else if (wasUp) machine.processEnded(wasComputing);
      };
      host.crash = crashMachine;
    }
  }

  #receive(node: NodeId, from: NodeId, digest: number, segment: Segment): boolean {
    const machine = this.machineOf(node);
    if (!machine.isOn) return false;
    if (!this.middlebox.admit(segment, from, node)) {
      this.simulation.record(DROP, from, node, DROP_REASONS.indexOf('rule'), digest, segment);
      return true;
    }
    this.simulation.record(DELIVER, node, from, 0, digest, segment);
    this.simulation.observer?.onDeliver?.(from, node, segment);
    machine.receive(from, segment);
    return true;
  }

  #onTimer(slot: number): void {
    const { queue } = this.simulation;
    const { end, atUs } = queue.payload[slot] as { end: TcpEnd; atUs: number };
    if (!end.isTimeUp(atUs)) return;
    this.simulation.record(TCP_TIMER, queue.node[slot]!, -1, end.number, 0, undefined);
    end.onTimer();
  }
}
