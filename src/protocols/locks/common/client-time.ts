import type { NodeId } from '../../../sim/index.ts';

/** Tracks each client's running time in µs on its own monotonic clock, excluding pauses. */
export class ClientTime {
  readonly #clocks = new Map<NodeId, () => number>();
  /** The start of each client's current pause. `#totalPausedUs` sums the earlier pauses. */
  readonly #pausedUs = new Map<NodeId, number>();
  readonly #totalPausedUs = new Map<NodeId, number>();

  registerClock(client: NodeId, monotonicUs: () => number): void {
    this.#clocks.set(client, monotonicUs);
  }

  paused(client: NodeId): void {
    const clock = this.#clocks.get(client);
    if (clock !== undefined) this.#pausedUs.set(client, clock());
  }

  /** Called when a client resumes, or crashes while it is paused. */
  resumed(client: NodeId): void {
    const sinceUs = this.#pausedUs.get(client);
    if (sinceUs === undefined) return;
    this.#pausedUs.delete(client);
    const pauseUs = this.#clocks.get(client)!() - sinceUs;
    this.#totalPausedUs.set(client, (this.#totalPausedUs.get(client) ?? 0) + pauseUs);
  }

  getRunningUs(client: NodeId): number {
    const nowUs = this.#pausedUs.get(client) ?? this.#clocks.get(client)!();
    return nowUs - (this.#totalPausedUs.get(client) ?? 0);
  }
}
