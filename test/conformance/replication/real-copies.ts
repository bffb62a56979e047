import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { Copies, Place, Told } from './story.ts';
import { until } from './until.ts';

/**
 * The base class of real database clusters, which manages their processes and one replicated value.
 */
export abstract class RealCopies implements Copies {
  protected readonly folder: string;
  readonly #database: string;
  readonly #processes: ChildProcess[] = [];
  #waiting: Promise<Told> | null = null;

  constructor(database: string) {
    this.#database = database;
    this.folder = mkdtempSync(join(tmpdir(), `splitbrain-${database.toLowerCase()}-`));
  }

  /** Starts the servers and waits until the replicas follow the primary. */
  abstract start(): Promise<void>;
  abstract read(at: Place): Promise<string>;
  protected abstract put(at: Place, key: string, value: string): Promise<Told>;
  abstract holdUp(copy: Place): Promise<void>;
  abstract letGo(copy: Place): Promise<void>;
  abstract kill(at: Place): Promise<void>;
  abstract restart(at: Place): Promise<void>;

  write(at: Place, value: string): Promise<Told> {
    return this.put(at, 'x', value);
  }

  async tells(at: Place, told: Told): Promise<void> {
    await until(
      `a write to ${at} returns ${told}`,
      async () => (await this.put(at, 'other', '')) === told,
    );
  }

  async shows(at: Place, value: string): Promise<void> {
    await until(`${at} shows ${value}`, async () => (await this.read(at)) === value);
  }

  answered(): Promise<Told> {
    return this.#waiting ?? this.#unasked();
  }

  /**
   * Returns the result of a write, or `waits` if it is blocked until the cluster's state changes.
   */
  protected async outcomeOf(
    answer: Promise<unknown>,
    waitsInVain: () => Promise<boolean>,
  ): Promise<Told> {
    const outcome: { told: Told | null } = { told: null };
    const toldLater = answer.then(
      (): Told => 'done',
      // The server died, so the outcome is unknown.
      (): Told => 'too few copies',
    );
    void toldLater.then((told) => {
      outcome.told = told;
    });
    await until(
      'the write completes or blocks',
      async () => outcome.told !== null || (await waitsInVain()),
    );
    if (outcome.told === null) this.#waiting = toldLater;
    return outcome.told ?? 'waits';
  }

  protected run(
    program: string,
    args: readonly string[],
    options: SpawnOptions = {},
  ): ChildProcess {
    const server = spawn(program, args, { ...options, stdio: 'ignore' });
    this.#processes.push(server);
    return server;
  }

  protected async stop(server: ChildProcess, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    if (server.exitCode !== null || server.signalCode !== null) return;
    const gone = once(server, 'exit');
    server.kill(signal);
    await gone;
  }

  protected abstract disconnect(): void | Promise<void>;

  /** Stops the cluster. `signal` must terminate a server and all its child processes. */
  async end(signal?: NodeJS.Signals): Promise<void> {
    const disconnected = this.disconnect();
    await Promise.all(this.#processes.map((server) => this.stop(server, signal)));
    await disconnected;
    // Retry, because a child of a killed server, such as a Redis log rewrite, may still be writing.
    await until('the folder is gone', () => {
      rmSync(this.folder, { recursive: true, force: true });
      return Promise.resolve(true);
    });
  }

  // Steps that only some databases support.

  pause(at: Place): Promise<void> {
    return this.#unasked(at);
  }

  resume(at: Place): Promise<void> {
    return this.#unasked(at);
  }

  beIdle(at: Place): Promise<void> {
    return this.#unasked(at);
  }

  loseData(at: Place): Promise<void> {
    return this.#unasked(at);
  }

  successor(): Promise<Place> {
    return this.#unasked();
  }

  follows(at: Place): Promise<void> {
    return this.#unasked(at);
  }

  #unasked(at: Place = 'a'): never {
    throw new Error(`this step is not implemented for ${this.#database} (server ${at})`);
  }
}
