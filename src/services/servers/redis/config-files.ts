import { readUndamaged, type NodeEnv } from '../../../sim/index.ts';

/** Configuration files that Redis rewrites and syncs, such as redis.conf and sentinel.conf. */
export class ConfigFiles {
  readonly #env: NodeEnv;
  /** Tokens are negative, because those of the data files are positive. */
  #lastToken = 0;
  /** The callbacks that wait for each unfinished sync. */
  readonly #waiting = new Map<number, (() => void)[]>();

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  read<Contents>(file: string): Contents | undefined {
    return readUndamaged(this.#env.disk, file)[0] as Contents | undefined;
  }

  write(file: string, contents: unknown): void {
    this.#env.disk.put(file, contents);
    this.#lastToken -= 1;
    this.#waiting.set(this.#lastToken, []);
    this.#env.disk.sync(this.#lastToken);
  }

  /** Calls `act` once all writes are synced. Redis only logs a failed sync, and carries on. */
  whenDurable(act: () => void): void {
    const waiting = this.#waiting.get(this.#lastToken);
    if (waiting === undefined) act();
    else waiting.push(act);
  }

  /** Returns false if the sync was not that of a configuration file. */
  onSynced(token: number): boolean {
    const waiting = this.#waiting.get(token);
    this.#waiting.delete(token);
    for (const act of waiting ?? []) act();
    return waiting !== undefined;
  }
}
