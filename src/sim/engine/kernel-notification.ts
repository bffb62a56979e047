import type { NodeHost } from './node-host.ts';
import { drainMicrotasks } from './microtasks.ts';
import type { Simulation } from './simulation.ts';

/**
 * A notification from the simulated kernel to a process. It is delivered as a separate event, is
 * buffered during a pause, and is discarded if the process has exited.
 */
export interface KernelNotification {
  /** The name and number identify the notification in the trace. */
  readonly name: string;
  readonly number: number;
  /**
   * Called when the event is dispatched. Returns false if there is no longer anything to deliver.
   */
  shouldDeliver(): boolean;
  deliver(): void;
}

/**
 * Schedules and delivers the notifications of one event kind. The ticks and promise jobs that a
 * notification causes run before the next event.
 */
export class KernelNotifier {
  readonly #simulation: Simulation;
  readonly #kind: number;
  /** Describes the source in error messages, for example `socket I/O`. */
  readonly #source: string;

  constructor(simulation: Simulation, kind: number, source: string) {
    this.#simulation = simulation;
    this.#kind = kind;
    this.#source = source;
    simulation.on(kind, (slot) => {
      this.#dispatch(slot);
    });
  }

  notify(host: NodeHost, notification: KernelNotification, atUs: number = host.nowUs): void {
    const simulation = this.#simulation;
    const digest = simulation.digester.ofString(notification.name);
    const { id, incarnation } = host;
    simulation.schedule(
      atUs,
      this.#kind,
      id,
      incarnation,
      notification.number,
      digest,
      notification,
    );
  }

  #dispatch(slot: number): void {
    const simulation = this.#simulation;
    const { queue } = simulation;
    const host = simulation.hosts[queue.node[slot]!]!;
    const notification = queue.payload[slot] as KernelNotification;
    const digest = queue.digest[slot]!;
    if (host.incarnation !== queue.peer[slot] || host.status === 'down') return;
    if (host.buffering) {
      host.hold(this.#kind, host.incarnation, notification.number, digest, notification);
      return;
    }
    if (!notification.shouldDeliver()) return;
    simulation.record(this.#kind, host.id, -1, notification.number, digest, notification.name);
    host.act(() => {
      notification.deliver();
    });
    // If promise jobs cannot run here, the event loop tries again and reports the error.
    if (drainMicrotasks(host)) host.onQuiet?.();
    else this.markAsyncWork(host);
  }

  /**
   * Records that the node has pending async work, whose ticks and promise jobs must run before the
   * next event.
   */
  markAsyncWork(host: NodeHost): void {
    this.#simulation.asyncWoken = true;
    this.#simulation.firstAsync ??= `${this.#source} on ${host.name}`;
  }
}
