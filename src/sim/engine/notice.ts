import type { NodeHost } from './node-host.ts';
import { settle } from './settle.ts';
import type { Simulation } from './simulation.ts';

/**
 * A notification from the simulated kernel to a process. It is delivered as a separate event, is
 * buffered during a pause, and is discarded if the process has exited.
 */
export interface Notice {
  /** The name and number identify the notification in the trace. */
  readonly name: string;
  readonly number: number;
  /**
   * Called when the event is dispatched. Returns false if there is no longer anything to deliver.
   */
  comesUp(): boolean;
  tell(): void;
}

/**
 * Schedules and delivers the notifications of one event kind. The ticks and promise jobs that a
 * notification causes run before the next event.
 */
export class Notices {
  readonly #simulation: Simulation;
  readonly #kind: number;
  /** Describes the source in error messages, for example `socket I/O`. */
  readonly #source: string;

  constructor(simulation: Simulation, kind: number, source: string) {
    this.#simulation = simulation;
    this.#kind = kind;
    this.#source = source;
    simulation.on(kind, (slot) => {
      this.#onNotice(slot);
    });
  }

  notify(host: NodeHost, notice: Notice, atUs: number = host.nowUs): void {
    const simulation = this.#simulation;
    const digest = simulation.digester.ofString(notice.name);
    const { id, incarnation } = host;
    simulation.schedule(atUs, this.#kind, id, incarnation, notice.number, digest, notice);
  }

  #onNotice(slot: number): void {
    const simulation = this.#simulation;
    const { queue } = simulation;
    const host = simulation.hosts[queue.node[slot]!]!;
    const notice = queue.payload[slot] as Notice;
    const digest = queue.digest[slot]!;
    if (host.incarnation !== queue.peer[slot] || host.status === 'down') return;
    if (host.buffering) {
      host.hold(this.#kind, host.incarnation, notice.number, digest, notice);
      return;
    }
    if (!notice.comesUp()) return;
    simulation.record(this.#kind, host.id, -1, notice.number, digest, notice.name);
    host.act(() => {
      notice.tell();
    });
    // If promise jobs cannot run here, the event loop tries again and reports the error.
    if (settle(host)) host.onQuiet?.();
    else this.awaits(host);
  }

  /**
   * Records that the node has pending async work, whose ticks and promise jobs must run before the
   * next event.
   */
  awaits(host: NodeHost): void {
    this.#simulation.asyncWoken = true;
    this.#simulation.firstAsync ??= `${this.#source} on ${host.name}`;
  }
}
