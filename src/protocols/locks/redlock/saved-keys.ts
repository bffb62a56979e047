import { fact, type Fact } from '../../../checker/index.ts';
import {
  AOF_FILE,
  SNAPSHOT_FILE,
  type Effect,
  type RedisStore,
  type StoredValue,
} from '../../../redis/index.ts';
import { DAMAGED_RECORD, dropTornTail, TORN_RECORD, type NodeEnv } from '../../../sim/index.ts';
import type { MonitorContext } from '../../kit/protocol.ts';
import { aboutLock } from '../../kit/violation-subject.ts';
import { createViolation } from '../../kit/violations.ts';
import type { RedlockConfig } from './config.ts';

type Keys = ReadonlyMap<string, StoredValue>;
type Server = Pick<NodeEnv, 'id' | 'name' | 'disk'>;

/**
 * Compares a server's keys with its files, when it starts and when it has shut down. A restart delay
 * or the other servers would hide a lost key from the checks of the lock.
 */
export class SavedKeys {
  readonly #context: MonitorContext<RedlockConfig>;

  constructor(context: MonitorContext<RedlockConfig>) {
    this.#context = context;
  }

  /** Reads the files before recovery rewrites them. Returns the check of the recovered keys. */
  recovering(server: Server): (store: RedisStore) => void {
    const saved = this.#readKeys(server);
    return (store) => {
      if (saved === null) return;
      const loaded: Keys = new Map(store.entries());
      const key = findMissing(saved, loaded) ?? findMissing(loaded, saved);
      if (key !== undefined)
        this.#report(server, key, fact`${server.name} did not recover key ${key} as it was saved.`);
    };
  }

  shutDown(server: Server, store: RedisStore): void {
    const { redis, failover } = this.#context.config;
    // A replica applies changes until it exits.
    if (failover || (redis.aof === 'off' && redis.snapshots.points.length === 0)) return;
    // After a failed fsync, Redis exits although its file has a hole.
    if (server.disk.read(AOF_FILE).includes(TORN_RECORD)) return;
    const saved = this.#readKeys(server);
    const key = saved === null ? undefined : findMissing(new Map(store.entries()), saved);
    if (key !== undefined)
      this.#report(server, key, fact`${server.name} shut down without saving key ${key}.`);
  }

  /** Returns null if the file is damaged. */
  #readKeys({ disk }: Server): Keys | null {
    const hasAof = this.#context.config.redis.aof !== 'off';
    const file = disk.read(hasAof ? AOF_FILE : SNAPSHOT_FILE);
    if (file.includes(DAMAGED_RECORD)) return null;
    const items = dropTornTail(file).flat();
    if (!hasAof) return new Map(items as [string, StoredValue][]);
    const keys = new Map<string, StoredValue>();
    for (const effect of items as Effect[])
      if (effect.op === 'del') keys.delete(effect.key);
      else keys.set(effect.key, effect);
    return keys;
  }

  #report({ id }: Server, key: string, message: Fact): void {
    this.#context.report(createViolation('restart-keeps-keys', [id], aboutLock(key, message)));
  }
}

/** Returns a string key that `others` lacks, or has with another value or deadline. */
function findMissing(keys: Keys, others: Keys): string | undefined {
  for (const [key, { value, deadlineMs }] of keys) {
    const other = others.get(key);
    if (typeof value === 'string' && (other?.value !== value || other.deadlineMs !== deadlineMs))
      return key;
  }
  return undefined;
}
