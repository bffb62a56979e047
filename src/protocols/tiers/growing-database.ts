import { Placement } from '../../resilience/index.ts';
import type { Message, NodeEnv, NodeId, Task } from '../../sim/index.ts';
import type { TierConfig } from './config.ts';
import { Database } from './database.ts';
import {
  createRejection,
  type TierResponse,
  type Give,
  type Given,
  type Request,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { recoverRecords } from './recover-records.ts';

const GIVEN = 'given';
const TAKEN = 'taken';
/** The timeout after which a migration request is retried. */
const MIGRATION_TIMEOUT_US = 100_000;
const PAUSE_US = 10_000;

/** A row as its previous owner handed it over. */
export interface Migration extends Pick<Given, 'value' | 'ids'> {
  readonly key: string;
}

/** The servers of a database tier before it grew. */
export interface PreviousShards {
  readonly before: readonly string[];
  readonly idOf: (name: string) => NodeId;
}

/**
 * A shard of a database that gains servers during the run. A key's new owner fetches it from the
 * previous owner on first access. Once the previous owner has handed the key over, it rejects all
 * requests for it.
 */
export class GrowingDatabase extends Database {
  readonly #previous: PreviousShards;
  readonly #before: Placement;
  readonly #handedOver = new Set<string>();
  readonly #taken = new Set<string>();
  /** The requests that are waiting for each migrating key. */
  readonly #fetching = new Map<string, (() => void)[]>();

  constructor(
    env: NodeEnv,
    tier: TierConfig,
    monitor: TiersMonitor | null,
    previous: PreviousShards,
  ) {
    super(env, tier, monitor);
    this.#previous = previous;
    this.#before = new Placement(previous.before, tier.placement);
  }

  override onStart(): void {
    const { disk } = this.env;
    for (const key of recoverRecords<string>(disk, GIVEN)) this.#handedOver.add(key);
    for (const record of recoverRecords<Migration>(disk, TAKEN)) this.#adopt(record);
    super.onStart();
  }

  protected override serve(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Give') {
      this.#handOver(from, (message as Give).key, replyTo);
      return;
    }
    const request = message as Request;
    const { key } = request;
    const proceed = (): void => {
      super.serve(from, message, replyTo);
    };
    if (!this.needsOwnership(request)) proceed();
    else if (this.#handedOver.has(key)) this.env.reply(from, replyTo, createRejection('moved'));
    else if (this.isFetched(key)) proceed();
    else this.#fetch(key, proceed);
  }

  /** A fan-out uses only the owner's value, so the other shards neither fetch nor reject the key. */
  protected needsOwnership(request: Request): boolean {
    return request.type !== 'Read' || request.isForOtherShard !== true;
  }

  /** Returns whether this server has the key's complete data. */
  protected isFetched(key: string): boolean {
    return this.#taken.has(key) || this.#findPreviousOwner(key) === this.env.name;
  }

  /** One record holds the row and marks the key as taken, so a power loss keeps both or neither. */
  protected persistMigration(migration: Migration): void {
    this.env.disk.append(TAKEN, migration);
  }

  #adopt({ key, value, ids }: Migration): void {
    this.#taken.add(key);
    if (ids.length > 0) this.rows.set(key, { value, ids: new Set(ids) });
  }

  #findPreviousOwner(key: string): string {
    return this.#previous.before[this.#before.serverOf(key)]!;
  }

  #handOver(to: NodeId, key: string, replyTo: number): void {
    const isFirstRequest = !this.#handedOver.has(key);
    this.#handedOver.add(key);
    if (isFirstRequest) this.env.disk.append(GIVEN, key);
    // After this fsync, all earlier writes are applied and are included in the handover.
    this.sync(() => {
      const row = this.rows.get(key);
      const handover: Given = {
        type: 'Given',
        value: row?.value ?? null,
        ids: [...(row?.ids ?? [])],
      };
      this.env.reply(to, replyTo, handover);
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
    const old = this.#previous.idOf(this.#findPreviousOwner(key));
    const request: Give = { type: 'Give', key };
    for (;;) {
      const result = yield* this.env.call<Given | TierResponse>(old, request, MIGRATION_TIMEOUT_US);
      if (!result.ok || result.message.type !== 'Given') {
        yield* this.env.sleep(PAUSE_US);
        continue;
      }
      const { value, ids } = result.message;
      const migration: Migration = { key, value, ids };
      this.persistMigration(migration);
      this.sync(() => {
        this.#adopt(migration);
        this.monitor?.moved();
        const waiting = this.#fetching.get(key)!;
        this.#fetching.delete(key);
        for (const proceed of waiting) proceed();
      });
      return;
    }
  }
}
