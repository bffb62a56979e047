import type { TaskStep } from './env.ts';
import type { IncarnationEnv } from './node-env.ts';
import { AmbientAccessError } from '../guard/guard.ts';
import type { NodeHost } from './node-host.ts';

/**
 * Provides promises over virtual time for user code. After an event settles one of them, the event
 * loop runs all promise jobs before the next event. Simulated code must not await any other
 * promise, because that would settle in real time.
 * @internal
 */
export class AsyncTasks {
  readonly #host: NodeHost;

  constructor(host: NodeHost) {
    this.#host = host;
  }

  /**
   * Crashes the node if the promise rejects. `name` appears in the error that `Simulation.run`
   * throws when it cannot run promise jobs.
   */
  track(name: string, running: Promise<unknown>): void {
    const host = this.#host;
    const { incarnation, simulation } = host;
    simulation.asyncWoken = true;
    simulation.firstAsync ??= name;
    running.catch((error: unknown) => {
      // The guard has recorded this error and will fail the run. Rethrowing it here would have no
      // handler.
      if (error instanceof AmbientAccessError) return;
      if (host.incarnation === incarnation) host.fail(error);
    });
  }

  wait<T>(env: IncarnationEnv, step: TaskStep): Promise<T> {
    return new Promise<T>((resolve) => {
      // The promise of a crashed incarnation never settles, because its process no longer exists.
      if (this.#host.env !== env) return;
      this.#host.tasks.wait(step, resolve as (value: unknown) => void);
    });
  }
}
