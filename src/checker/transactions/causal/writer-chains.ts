import { addToGroup, countLeading, getOrCreate } from '../../../util/index.ts';
import type { ClientOrder } from '../client-order.ts';
import type { Observation } from './observations.ts';

/** A causal past, as the number of writers that it has from each chain. Missing entries are 0. */
export type Clock = number[];

/**
 * Divides the writers into chains, in which each is in the causal past of the next. A lane has
 * one chain, which another continues after its last write. Clocks therefore stay short when clients
 * take a new number after each timeout.
 */
export class WriterChains {
  readonly #observations: readonly Observation[];
  readonly #clients: ClientOrder;
  readonly #chain: Int32Array;
  readonly #position: Int32Array;
  readonly #lengths: number[] = [];
  readonly #ofLane = new Map<number, number>();
  readonly #unowned: number[] = [];
  readonly #lastWriterOfLane = new Map<number, number>();
  readonly #byKey = new Map<number, Map<number, number[]>>();

  constructor(observations: readonly Observation[], clients: ClientOrder) {
    this.#clients = clients;
    this.#observations = observations;
    this.#chain = new Int32Array(observations.length).fill(-1);
    this.#position = new Int32Array(observations.length);
    for (const [id, { writtenKeys }] of observations.entries())
      if (writtenKeys.length > 0) this.#lastWriterOfLane.set(clients.getLane(id), id);
  }

  /** Adds a writer to a chain, and to its own clock. Its past must have been added before. */
  add(id: number, clock: Clock): void {
    const { writtenKeys } = this.#observations[id]!;
    const lane = this.#clients.getLane(id);
    const chain = this.#ofLane.get(lane) ?? this.#take(clock);
    if (this.#lastWriterOfLane.get(lane) === id) this.#unowned.push(chain);
    else this.#ofLane.set(lane, chain);
    this.#chain[id] = chain;
    this.#position[id] = this.#lengths[chain]!++;
    clock[chain] = this.#lengths[chain]!;
    for (const key of writtenKeys)
      addToGroup(
        getOrCreate(this.#byKey, key, () => new Map<number, number[]>()),
        chain,
        id,
      );
  }

  #take(clock: Clock): number {
    const at = this.#unowned.findIndex((chain) => clock[chain] === this.#lengths[chain]);
    return at < 0 ? this.#lengths.push(0) - 1 : this.#unowned.splice(at, 1)[0]!;
  }

  createClock(): Clock {
    return new Array<number>(this.#lengths.length).fill(0);
  }

  isVisible(writer: number, clock: Clock): boolean {
    const chain = this.#chain[writer]!;
    return chain >= 0 && this.#position[writer]! < (clock[chain] ?? 0);
  }

  /** Returns the writers of a key, with one array for each chain. */
  listWriters(key: number): Iterable<readonly number[]> {
    return this.#byKey.get(key)?.values() ?? [];
  }

  countVisible(writers: readonly number[], clock: Clock): number {
    return countLeading(writers, (writer) => this.isVisible(writer, clock));
  }

  /** Returns each chain's last writer of a key in `clock`, unless it is in `older` as well. */
  listLatest(key: number, clock: Clock, older: Clock = []): number[] {
    const byChain = this.#byKey.get(key);
    const latest: number[] = [];
    for (let chain = 0; chain < clock.length; chain += 1) {
      const writers = clock[chain]! > (older[chain] ?? 0) ? byChain?.get(chain) : undefined;
      const writer = writers?.[this.countVisible(writers, clock) - 1];
      if (writer !== undefined && !this.isVisible(writer, older)) latest.push(writer);
    }
    return latest;
  }
}
