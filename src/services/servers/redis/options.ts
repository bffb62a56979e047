/**
 * What a Redis server keeps of its data.
 * - `snapshots`: what the last snapshot had, as Redis is installed (`save 3600 1 300 100 60 10000`)
 * - `everysec`, `always`, `no`: an append-only file with that `appendfsync`
 * - `none`: nothing
 */
export type Persistence = 'snapshots' | 'everysec' | 'always' | 'no' | 'none';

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
