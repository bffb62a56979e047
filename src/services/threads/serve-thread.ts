import { workerData } from 'node:worker_threads';

import { HostProgramError } from '../../util/index.ts';
import type { ThreadResponse, WorkerChannel } from './host-thread.ts';

/** Serves the calls of the `HostThread` that started this thread, one at a time. */
export function serveThread<T>(serve: (request: T) => unknown): void {
  const { port, answered } = workerData as WorkerChannel;
  const respond = (value: ThreadResponse): void => {
    port.postMessage(value);
    Atomics.store(answered, 0, 1);
    Atomics.notify(answered, 0);
  };
  port.on('message', (request: T) => {
    void (async () => {
      try {
        respond({ value: await serve(request) });
      } catch (error) {
        const message = error instanceof Error ? error.message : String(error);
        // `execFileSync` adds `stderr` to the error of a program such as `initdb`.
        const isProgram = error instanceof HostProgramError || 'stderr' in Object(error);
        respond(isProgram ? { programError: message } : { error: message });
      }
    })();
  });
}
