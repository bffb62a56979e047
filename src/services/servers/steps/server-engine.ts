import type { HostThread } from '../../threads/host-thread.ts';
import type { DatabaseEngine, Told } from './engine.ts';
import type { ServerCall, Step } from './serve-steps.ts';

/** A `DatabaseEngine` that forwards each call to a real server in a worker thread. */
export class ServerEngine implements DatabaseEngine {
  readonly version: string;
  readonly whyWaiting = 'which holds a lock';
  readonly longestWaitUs: number | null;
  readonly #thread: HostThread;
  #waits: ReadonlyMap<number, number> = new Map();

  constructor(thread: HostThread, version: string, longestWaitUs: number | null = null) {
    this.#thread = thread;
    this.longestWaitUs = longestWaitUs;
    this.version = version;
  }

  begin(seed: number, nowUs: number): void {
    this.#call({ call: 'begin', seed, nowUs });
    this.#waits = new Map();
  }

  crash(): void {
    this.#call({ call: 'crash' });
    this.#waits = new Map();
  }

  open(connection: number, nowUs: number): void {
    this.#call({ call: 'open', connection, nowUs });
  }

  run(connection: number, messages: readonly Buffer[], nowUs: number): readonly Told[] {
    return this.#step({ call: 'run', connection, bytes: Buffer.concat(messages), nowUs });
  }

  close(connection: number, nowUs: number): readonly Told[] {
    return this.#step({ call: 'close', connection, nowUs });
  }

  holderFor(connection: number): number | null {
    return this.#waits.get(connection) ?? null;
  }

  cancel(connection: number): readonly Told[] {
    return this.#step({ call: 'cancel', connection });
  }

  #step(request: ServerCall): Told[] {
    const { answers, waits } = this.#call<Step>(request);
    this.#waits = new Map(waits);
    return answers.map(({ connection, bytes }) => ({
      connection,
      bytes: Buffer.from(bytes),
      tookUs: 0,
    }));
  }

  #call<T>(request: ServerCall): T {
    return this.#thread.call<T>(request);
  }
}
