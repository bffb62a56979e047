/**
 * How a Redis server persists its data.
 * - `snapshots`: RDB snapshots with the default settings (`save 3600 1 300 100 60 10000`)
 * - `everysec`, `always`, `no`: an append-only file with that `appendfsync` setting
 * - `none`: no persistence
 */
export type Persistence = 'snapshots' | 'everysec' | 'always' | 'no' | 'none';

/** The options of `redis()`. */
export interface RedisServerOptions {
  /** How the data is persisted. Defaults to `snapshots`. */
  readonly persistence?: Persistence;
  /** The password that clients must authenticate with (`requirepass`). By default there is none. */
  readonly password?: string;
  /** Port to listen on. Defaults to 6379. */
  readonly port?: number;
}

export type RedisSettings = Required<Omit<RedisServerOptions, 'password'>> & {
  readonly password: string | null;
};
