import { Placement } from '../../resilience/placement.ts';
import type { Message, NodeEnv, NodeId, Task } from '../../sim/engine/env.ts';
import type { TierConfig } from './config.ts';
import { Database } from './database.ts';
import { refused, type Answer, type Give, type Given, type Request } from './messages.ts';
import type { TiersMonitor } from './monitor.ts';

const GIVEN = 'given';
const TAKEN = 'taken';
/** The timeout after which a migration request is retried. */
const PATIENCE_US = 100_000;
const PAUSE_US = 10_000;

/** The servers of a database tier before it grew. */
export interface Neighbours {
  readonly before: readonly string[];
  readonly idOf: (name: string) => NodeId;
}

/**
 * A shard of a database that gains servers during the run. A key's new owner fetches it from the
 * previous owner on first access. Once the previous owner has handed the key over, it rejects all
 * requests for it.
 */
export class GrowingDatabase extends Database {
  readonly #neighbours: Neighbours;
  readonly #before: Placement;
  readonly #given = new Set<string>();
  readonly #taken = new Set<string>();
  /** The requests that are waiting for each migrating key. */
  readonly #fetching = new Map<string, (() => void)[]>();

  constructor(
    env: NodeEnv,
    tier: TierConfig,
    monitor: TiersMonitor | null,
    neighbours: Neighbours,
  ) {
    super(env, tier, monitor);
    this.#neighbours = neighbours;
    this.#before = new Placement(neighbours.before, tier.placement);
  }

  override onStart(): void {
    const { disk } = this.env;
    for (const key of disk.read(GIVEN) as readonly string[]) this.#given.add(key);
    for (const key of disk.read(TAKEN) as readonly string[]) this.#taken.add(key);
    super.onStart();
  }

  protected override serve(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Give') {
      this.#give(from, (message as Give).key, replyTo);
      return;
    }
    const { key } = message as Request;
    const goOn = (): void => {
      super.serve(from, message, replyTo);
    };
    if (this.#given.has(key)) this.env.reply(from, replyTo, refused('moved'));
    else if (this.isFetched(key)) goOn();
    else this.#fetch(key, goOn);
  }

  /** Returns whether this server has the key's complete data. */
  protected isFetched(key: string): boolean {
    return this.#taken.has(key) || this.#oldPlaceOf(key) === this.env.name;
  }

  #oldPlaceOf(key: string): string {
    return this.#neighbours.before[this.#before.serverOf(key)]!;
  }

  #give(to: NodeId, key: string, replyTo: number): void {
    const isNews = !this.#given.has(key);
    this.#given.add(key);
    if (isNews) this.env.disk.append(GIVEN, key);
    // After this fsync, all earlier writes are applied and are included in the handover.
    this.sync(() => {
      const row = this.rows.get(key);
      const given: Given = { type: 'Given', value: row?.value ?? null, ids: [...(row?.ids ?? [])] };
      this.env.reply(to, replyTo, given);
    });
  }

  #fetch(key: string, then: () => void): void {
    const waiting = this.#fetching.get(key);
    if (waiting !== undefined) {
      waiting.push(then);
      return;
    }
    this.#fetching.set(key, [then]);
    this.env.spawn(this.#take(key));
  }

  *#take(key: string): Task {
    const old = this.#neighbours.idOf(this.#oldPlaceOf(key));
    const question: Give = { type: 'Give', key };
    for (;;) {
      const result = yield* this.env.call<Given | Answer>(old, question, PATIENCE_US);
      if (!result.ok || result.message.type !== 'Given') {
        yield* this.env.sleep(PAUSE_US);
        continue;
      }
      const { value, ids } = result.message;
      for (const id of ids) this.keep({ key, value, id });
      if (ids.length > 0) this.rows.set(key, { value, ids: new Set(ids) });
      this.env.disk.append(TAKEN, key);
      this.sync(() => {
        this.#taken.add(key);
        this.monitor?.moved();
        const waiting = this.#fetching.get(key)!;
        this.#fetching.delete(key);
        for (const goOn of waiting) goOn();
      });
      return;
    }
  }
}
