// Overview: Models limited server capacity as a queueing station: a fixed number of slots, a
// bounded queue and a random service time per message. `capacity.ts` defines the options,
// `slot-queue.ts` implements the queue, and this file places a station between the network and a
// node's program.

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

/** A message that is queued or being served. */
interface Job {
  readonly station: Station;
  readonly from: NodeId;
  readonly call: number;
  readonly digest: number;
  readonly message: Message;
  readonly arrivedUs: number;
  readonly serviceUs: number;
  /** The trace row of the send. */
  readonly cause: number;
}

/**
 * Counts the outcomes of the messages that arrived at a station. The remainder is queued or in
 * service.
 */
export interface StationCount {
  arrived: number;
  served: number;
  /** Rejected because the queue was full. */
  refused: number;
  /** Dropped because they had been queued for longer than `maxWaitUs`. */
  expired: number;
  /** Lost in a crash of the process. */
  lost: number;
}

/** The load on a station during the measurement. */
export interface StationLoad {
  readonly arrived: number;
  /** The average fraction of the slots that were in use: `0 <= utilization <= 1`. */
  readonly utilization: number;
}

/**
 * The queueing station of one node. It delivers each message to the program after its service time.
 * @internal
 */
export class Station implements Intake {
  readonly count: StationCount = { arrived: 0, served: 0, refused: 0, expired: 0, lost: 0 };
  /** Total service time, summed over all slots. */
  busyUs = 0;
  /** Total queueing time of the messages that reached a slot. */
  waitedUs = 0;
  readonly #host: NodeHost;
  readonly #options: SlotQueueOptions;
  #queue: SlotQueue<Job>;
  readonly #maxWaitUs: number;
  readonly #defaultSampler: ServiceSampler | null;
  readonly #byType: ReadonlyMap<string, ServiceSampler | null>;
  /**
   * Service times come from a separate stream and are sampled on arrival, so that they do not
   * depend on the queue discipline.
   */
  readonly #stream: RandomStream;
  /** The time that slots were in use until `#accountedUs`. Unlike `busyUs`, it has partial jobs. */
  #occupiedUs = 0;
  #accountedUs = 0;
  #startUs = 0;
  #earlyArrivals = 0;
  #finalLoad: StationLoad | null = null;

  constructor(host: NodeHost, capacity: Capacity) {
    const { service, messages = {}, maxWaitUs = Infinity } = capacity;
    this.#host = host;
    this.#options = { ...capacity, slots: capacity.slots ?? 1 };
    this.#queue = new SlotQueue(this.#options);
    this.#maxWaitUs = maxWaitUs;
    this.#defaultSampler = createOptionalSampler(service);
    this.#byType = new Map(
      Object.entries(messages).map(([type, time]) => [type, createOptionalSampler(time)] as const),
    );
    this.#stream = host.simulation.streams.get(`capacity/${host.name}/service`);
  }

  get waiting(): number {
    return this.#queue.waiting;
  }

  get busy(): number {
    return this.#queue.busy;
  }

  get load(): StationLoad {
    if (this.#finalLoad !== null) return this.#finalLoad;
    this.#account();
    const availableUs = this.#options.slots * (this.#accountedUs - this.#startUs);
    const utilization = availableUs === 0 ? 0 : this.#occupiedUs / availableUs;
    return { arrived: this.count.arrived - this.#earlyArrivals, utilization };
  }

  /** Leaves the time before `startUs` out of {@link load}. Call it before the run starts. */
  measureFrom(startUs: number): void {
    this.#startUs = startUs;
    this.#accountedUs = startUs;
  }

  /** Freezes {@link load}, so that the idle time after the workload does not lower it. */
  endMeasurement(): void {
    this.#finalLoad = this.load;
  }

  /** Must be called before the number of busy slots changes. */
  #account(): void {
    const { elapsedUs } = this.#host.simulation;
    if (elapsedUs < this.#startUs) return;
    this.#occupiedUs += this.#queue.busy * (elapsedUs - this.#accountedUs);
    this.#accountedUs = elapsedUs;
  }

  arrive(from: NodeId, call: number, digest: number, message: Message): void {
    const sampler = this.#byType.size === 0 ? this.#defaultSampler : this.#getSampler(message.type);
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
    if (simulation.elapsedUs < this.#startUs) this.#earlyArrivals += 1;
    this.#account();
    const admission = this.#queue.arrive(job);
    if (admission === 'begins') this.#begin(job);
    else if (admission === 'refused') {
      this.#drop(job, 'server full');
      this.#host.refuse(from, message, call);
    }
  }

  #getSampler(type: string): ServiceSampler | null {
    const sampler = this.#byType.get(type);
    return sampler === undefined ? this.#defaultSampler : sampler;
  }

  #begin(job: Job): void {
    const { simulation, id, incarnation } = this.#host;
    const { call, digest, serviceUs } = job;
    this.waitedUs += simulation.nowUs - job.arrivedUs;
    simulation.schedule(simulation.nowUs + serviceUs, SERVED, id, incarnation, call, digest, job);
  }

  /** Completes a job: delivers its message to the program and passes the slot to the next job. */
  complete(job: Job): void {
    const { simulation } = this.#host;
    this.count.served += 1;
    this.busyUs += job.serviceUs;
    simulation.trace.blame(job.cause);
    const queue = this.#queue;
    simulation.reach(this.#host, job.from, job.call, job.digest, job.message);
    // If the handler crashed the node, the queue has been replaced and there is no slot to pass on.
    if (queue === this.#queue) this.#startNext();
  }

  #startNext(): void {
    const { nowUs } = this.#host.simulation;
    this.#account();
    let next = this.#queue.next();
    while (next !== undefined && nowUs - next.arrivedUs > this.#maxWaitUs) {
      this.#drop(next, 'waited too long');
      next = this.#queue.next();
    }
    if (next !== undefined) this.#begin(next);
  }

  #drop({ from, digest, message }: Job, reason: 'server full' | 'waited too long'): void {
    this.count[reason === 'server full' ? 'refused' : 'expired'] += 1;
    const reasonIndex = DROP_REASONS.indexOf(reason satisfies DropReason);
    this.#host.simulation.record(DROP, from, this.#host.id, reasonIndex, digest, message);
  }

  clear(): void {
    this.#account();
    this.count.lost += this.#queue.waiting + this.#queue.busy;
    this.#queue = new SlotQueue(this.#options);
  }
}

function createOptionalSampler(time: ServiceTime | null): ServiceSampler | null {
  return time === null ? null : createServiceSampler(time);
}

/**
 * Creates a station for each node that has a capacity, in node order. Other nodes process messages
 * instantly.
 */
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
  else job.station.complete(job);
}
