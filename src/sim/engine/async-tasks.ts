import type { CallResult, Message, NodeId } from './env.ts';
import type { IncarnationEnv } from './node-env.ts';
import { AmbientAccessError } from '../guard/guard.ts';
import type { NodeHost } from './node-host.ts';

/**
 * Promises over virtual time, for people's own code. After an event that woke a promise the loop lets all promise jobs run
 * before it takes the next event. No `await` of anything but these promises is allowed in simulated code; a foreign promise
 * would settle in real time.
 * @internal
 */
export class AsyncTasks {
  readonly #host: NodeHost;

  constructor(host: NodeHost) {
    this.#host = host;
  }

  spawn(task: () => Promise<unknown>): void {
    this.follow('a task of env.spawnAsync', task());
  }

  /** `name`: what is told when nobody can wait for it, see `Simulation.run`. */
  follow(name: string, running: Promise<unknown>): void {
    const host = this.#host;
    const { incarnation, simulation } = host;
    simulation.asyncWoken = true;
    simulation.firstAsync ??= name;
    running.catch((error: unknown) => {
      // The guard has kept it and ends the run with it; thrown from here it would reach nobody.
      if (error instanceof AmbientAccessError) return;
      if (host.incarnation === incarnation) host.fail(error);
    });
  }

  sleep(env: IncarnationEnv, delayUs: number): Promise<void> {
    return this.#wait<undefined>(env, { kind: 'sleep', delayUs });
  }

  call<M extends Message>(
    env: IncarnationEnv,
    to: NodeId,
    message: Message,
    timeoutUs: number,
  ): Promise<CallResult<M>> {
    return this.#wait<CallResult<M>>(env, { kind: 'call', to, message, timeoutUs });
  }

  #wait<T>(env: IncarnationEnv, step: Parameters<NodeHost['tasks']['wait']>[0]): Promise<T> {
    return new Promise<T>((resolve) => {
      // A task that outlived its incarnation waits for ever: the process is gone.
      if (this.#host.env !== env) return;
      this.#host.tasks.wait(step, resolve as (value: unknown) => void);
    });
  }
}
