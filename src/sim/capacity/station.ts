import type { Message, NodeId } from '../engine/env.ts';
import { DROP, DROP_REASONS, SERVED, type DropReason } from '../engine/event-kind.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { Intake } from '../engine/ports.ts';
import type { RandomStream } from '../engine/random.ts';
import type { Simulation } from '../engine/simulation.ts';
import {
  createServiceSampler,
  type ServiceSampler,
  type Capacity,
  type ServiceTime,
} from './capacity.ts';
import { SlotQueue, type SlotQueueOptions } from './slot-queue.ts';

/** A message that waits or is worked on. */
interface Job {
  readonly station: Station;
  readonly from: NodeId;
  readonly call: number;
  readonly digest: number;
  readonly message: Message;
  readonly arrivedUs: number;
  readonly serviceUs: number;
  /** The trace row that sent it. */
  readonly cause: number;
}

/** What became of the messages that had to wait their turn. All others are still there. */
export interface StationCount {
  arrived: number;
  served: number;
  /** The line was full. */
  refused: number;
  /** They had waited too long when their turn came. */
  expired: number;
  /** They went down with the process. */
  lost: number;
}

/**
 * The capacity of one machine: stands before its program and lets messages through when they have
 * been worked on.
 * @internal
 */
export class Station implements Intake {
  readonly count: StationCount = { arrived: 0, served: 0, refused: 0, expired: 0, lost: 0 };
  /** Of all slots together. */
  busyUs = 0;
  /** Of all that were worked on. */
  waitedUs = 0;
  readonly #host: NodeHost;
  readonly #options: SlotQueueOptions;
  #queue: SlotQueue<Job>;
  readonly #maxWaitUs: number;
  readonly #usual: ServiceSampler | null;
  readonly #byType: ReadonlyMap<string, ServiceSampler | null>;
  /** Of its own, and drawn at the arrival: another discipline gives no message another service time. */
  readonly #stream: RandomStream;

  constructor(host: NodeHost, capacity: Capacity) {
    const { service, messages = {}, maxWaitUs = Infinity } = capacity;
    this.#host = host;
    this.#options = { ...capacity, slots: capacity.slots ?? 1 };
    this.#queue = new SlotQueue(this.#options);
    this.#maxWaitUs = maxWaitUs;
    this.#usual = samplerOf(service);
    this.#byType = new Map(
      Object.entries(messages).map(([type, time]) => [type, samplerOf(time)] as const),
    );
    this.#stream = host.simulation.streams.get(`capacity/${host.name}/service`);
  }

  get waiting(): number {
    return this.#queue.waiting;
  }

  get busy(): number {
    return this.#queue.busy;
  }

  arrive(from: NodeId, call: number, digest: number, message: Message): void {
    const sampler = this.#byType.size === 0 ? this.#usual : this.#samplerOf(message.type);
    const { simulation } = this.#host;
    if (sampler === null) {
      simulation.reach(this.#host, from, call, digest, message);
      return;
    }
    const job: Job = {
      station: this,
      from,
      call,
      digest,
      message,
      arrivedUs: simulation.nowUs,
      serviceUs: sampler.sampleUs(this.#stream),
      cause: simulation.trace.lastCause,
    };
    this.count.arrived += 1;
    const admission = this.#queue.arrive(job);
    if (admission === 'begins') this.#begin(job);
    else if (admission === 'refused') {
      this.#drop(job, 'server full');
      this.#host.refuse(from, message, call);
    }
  }

  #samplerOf(type: string): ServiceSampler | null {
    const own = this.#byType.get(type);
    return own === undefined ? this.#usual : own;
  }

  #begin(job: Job): void {
    const { simulation, id, incarnation } = this.#host;
    const { call, digest, serviceUs } = job;
    this.waitedUs += simulation.nowUs - job.arrivedUs;
    simulation.schedule(simulation.nowUs + serviceUs, SERVED, id, incarnation, call, digest, job);
  }

  /** The work on a message is done: the program gets it, and its slot goes to the next. */
  done(job: Job): void {
    const { simulation } = this.#host;
    this.count.served += 1;
    this.busyUs += job.serviceUs;
    simulation.trace.blame(job.cause);
    const queue = this.#queue;
    simulation.reach(this.#host, job.from, job.call, job.digest, job.message);
    // Unless the program crashed over it: then nobody waits any more.
    if (queue === this.#queue) this.#passOn();
  }

  #passOn(): void {
    const { nowUs } = this.#host.simulation;
    let next = this.#queue.next();
    while (next !== undefined && nowUs - next.arrivedUs > this.#maxWaitUs) {
      this.#drop(next, 'waited too long');
      next = this.#queue.next();
    }
    if (next !== undefined) this.#begin(next);
  }

  #drop({ from, digest, message }: Job, reason: 'server full' | 'waited too long'): void {
    this.count[reason === 'server full' ? 'refused' : 'expired'] += 1;
    const why = DROP_REASONS.indexOf(reason satisfies DropReason);
    this.#host.simulation.record(DROP, from, this.#host.id, why, digest, message);
  }

  clear(): void {
    this.count.lost += this.#queue.waiting + this.#queue.busy;
    this.#queue = new SlotQueue(this.#options);
  }
}

function samplerOf(time: ServiceTime | null): ServiceSampler | null {
  return time === null ? null : createServiceSampler(time);
}

/** Gives nodes a capacity; all others answer at once, whatever they are asked. By node, in the order of the nodes. */
export function buildStations(
  simulation: Simulation,
  capacities: ReadonlyMap<NodeId, Capacity>,
): ReadonlyMap<NodeId, Station> {
  const stations = new Map<NodeId, Station>();
  for (const host of simulation.hosts) {
    const capacity = capacities.get(host.id);
    if (capacity === undefined) continue;
    const station = new Station(host, capacity);
    host.intake = station;
    stations.set(host.id, station);
  }
  if (stations.size > 0)
    simulation.on(SERVED, (slot) => {
      onServed(simulation, slot);
    });
  return stations;
}

function onServed(simulation: Simulation, slot: number): void {
  const { queue } = simulation;
  const host = simulation.hosts[queue.node[slot]!]!;
  const job = queue.payload[slot] as Job;
  if (host.incarnation !== queue.peer[slot] || host.status === 'down') return;
  if (host.buffering) host.hold(SERVED, host.incarnation, job.call, job.digest, job);
  else job.station.done(job);
}
