import type { HostThread } from '../../threads/host-thread.ts';
import type { DatabaseEngine, EngineResponse } from './engine.ts';
import type { ServerCall, Step } from './serve-steps.ts';

/** A `DatabaseEngine` that forwards each call to a real server in a worker thread. */
export class ServerEngine implements DatabaseEngine {
  readonly version: string;
  readonly waitReason = 'which holds a lock';
  readonly maxWaitUs: number | null;
  readonly #thread: HostThread;
  #waits: ReadonlyMap<number, number> = new Map();

  constructor(thread: HostThread, version: string, maxWaitUs: number | null = null) {
    this.#thread = thread;
    this.maxWaitUs = maxWaitUs;
    this.version = version;
  }

  begin(seed: number, nowUs: number, slot?: number): void {
    this.#call({ call: 'begin', seed, nowUs, slot });
    this.#waits = new Map();
  }

  save(slot: number): void {
    this.crash();
    this.#call({ call: 'save', slot });
  }

  crash(): void {
    this.#call({ call: 'crash' });
    this.#waits = new Map();
  }

  open(connection: number, nowUs: number): void {
    this.#call({ call: 'open', connection, nowUs });
  }

  run(connection: number, messages: readonly Buffer[], nowUs: number): readonly EngineResponse[] {
    return this.#step({ call: 'run', connection, bytes: Buffer.concat(messages), nowUs });
  }

  close(connection: number, nowUs: number): readonly EngineResponse[] {
    return this.#step({ call: 'close', connection, nowUs });
  }

  holderFor(connection: number): number | null {
    return this.#waits.get(connection) ?? null;
  }

  cancel(connection: number): readonly EngineResponse[] {
    return this.#step({ call: 'cancel', connection });
  }

  #step(request: ServerCall): EngineResponse[] {
    const { responses: responses, waits } = this.#call<Step>(request);
    this.#waits = new Map(waits);
    return responses.map(({ connection, bytes }) => ({
      connection,
      bytes: Buffer.from(bytes),
      tookUs: 0,
    }));
  }

  #call<T>(request: ServerCall): T {
    return this.#thread.call<T>(request);
  }
}
