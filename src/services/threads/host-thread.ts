import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { MessagePort } from 'node:worker_threads';

import { AmbientGuard } from '../../sim/guard/guard.ts';

/** As it is outside of runs. */
const { wait } = Atomics;

/** What a thread is started with, and answers. */
export interface ThreadDoor {
  readonly port: MessagePort;
  readonly answered: Int32Array<SharedArrayBuffer>;
}
export type ThreadAnswer = { readonly value: unknown } | { readonly error: string };

/**
 * A thread of the host that does real work for a run. A call returns when the thread has answered: however long that takes, no simulated
 * time goes by, and nothing else happens meanwhile.
 */
export class HostThread {
  readonly #port: MessagePort;
  readonly #answered = new Int32Array(new SharedArrayBuffer(4));

  /** `name`: a module that calls `serveThread`, from `src` on. */
  constructor(name: string) {
    this.#port = AmbientGuard.asTool(() => {
      const { port1, port2 } = new MessageChannel();
      const workerData: ThreadDoor = { port: port2, answered: this.#answered };
      const worker = new Worker(moduleOf(name), { workerData, transferList: [port2] });
      // The process may end while the thread waits for the next call.
      worker.unref();
      port1.unref();
      return port1;
    });
  }

  call<T>(request: object): T {
    return AmbientGuard.asTool(() => {
      this.#port.postMessage(request);
      const answer = this.#nextAnswer();
      if ('error' in answer) throw new Error(answer.error);
      return answer.value as T;
    });
  }

  /** The thread notifies after its answer has come: that may end the wait for the next one, too early. */
  #nextAnswer(): ThreadAnswer {
    for (;;) {
      wait(this.#answered, 0, 0);
      this.#answered[0] = 0;
      const received = receiveMessageOnPort(this.#port);
      if (received !== undefined) return received.message as ThreadAnswer;
    }
  }
}

/** Threads run what is built, also when the sources themselves are run. */
export function moduleOf(name: string): URL {
  const here = import.meta.url;
  return new URL(here.endsWith('.ts') ? `../../../dist/${name}.js` : `../../${name}.js`, here);
}
