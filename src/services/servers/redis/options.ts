/**
 * How a Redis server persists its data.
 * - `snapshots`: RDB snapshots with the default settings (`save 3600 1 300 100 60 10000`)
 * - `everysec`, `always`, `no`: an append-only file with that `appendfsync` setting
 * - `none`: no persistence
 */
export type Persistence = 'snapshots' | 'everysec' | 'always' | 'no' | 'none';

/** The options of `redis()`. */
export interface RedisServerOptions {
  /** Default: `snapshots`. */
  readonly persistence?: Persistence;
  /** Clients must say it first (`requirepass`). Default: none. */
  readonly password?: string;
  /** Default: 6379. */
  readonly port?: number;
}

export type RedisSettings = Required<Omit<RedisServerOptions, 'password'>> & {
  readonly password: string | null;
};
