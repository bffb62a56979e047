import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { Copies, Place, Told } from './story.ts';
import { until } from './until.ts';

/** What real databases have in common: their processes, and one value that is written and looked at. */
export abstract class RealCopies implements Copies {
  protected readonly folder: string;
  readonly #database: string;
  readonly #processes: ChildProcess[] = [];
  #waiting: Promise<Told> | null = null;

  constructor(database: string) {
    this.#database = database;
    this.folder = mkdtempSync(join(tmpdir(), `splitbrain-${database.toLowerCase()}-`));
  }

  /** Until the copies follow the primary. */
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
    await until(`${at} tells: ${told}`, async () => (await this.put(at, 'other', '')) === told);
  }

  async shows(at: Place, value: string): Promise<void> {
    await until(`${at} shows ${value}`, async () => (await this.read(at)) === value);
  }

  answered(): Promise<Told> {
    return this.#waiting ?? this.#unasked();
  }

  /** What a client is told, unless nothing will come of it as long as things stay as they are. */
  protected async outcomeOf(
    answer: Promise<unknown>,
    waitsInVain: () => Promise<boolean>,
  ): Promise<Told> {
    const outcome: { told: Told | null } = { told: null };
    const toldLater = answer.then(
      (): Told => 'done',
      // Its server died: nobody knows.
      (): Told => 'too few copies',
    );
    void toldLater.then((told) => {
      outcome.told = told;
    });
    await until(
      'the write is answered, or nothing will come of it',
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

  /** `signal`: what ends a server with all its processes. */
  async end(signal?: NodeJS.Signals): Promise<void> {
    const disconnected = this.disconnect();
    await Promise.all(this.#processes.map((server) => this.stop(server, signal)));
    await disconnected;
    // A child that a killed server had forked, as Redis does to rewrite its log, may still write there.
    await until('the folder is gone', () => {
      rmSync(this.folder, { recursive: true, force: true });
      return Promise.resolve(true);
    });
  }

  // What only some stories ask for.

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
    throw new Error(`no story of ${this.#database} asks this of ${at}`);
  }
}
