import { handledLate } from '../isolation/host-redirects.ts';
import type { ProcessContext } from '../process-context.ts';

/**
 * When ticks run inside a promise job, Node.js reports rejections whose handlers the next jobs would
 * still attach. This holds them back, and reports those that remain unhandled in a later event.
 */
export class EarlyRejections {
  #held: Map<unknown, unknown> | null = null;

  /** Returns false if rejections are not being held. */
  hold(reason: unknown, promise: unknown): boolean {
    this.#held?.set(promise, reason);
    return this.#held !== null;
  }

  /** Holds rejections until the returned function is called. */
  start({ host, tcp }: ProcessContext): () => void {
    const held = new Map<unknown, unknown>();
    this.#held = held;
    const deliver = (): void => {
      for (const [promise, reason] of held)
        if (!handledLate.has(promise as object)) host.fail(reason, 'unhandledRejection', promise);
    };
    return () => {
      if (this.#held !== held) return;
      this.#held = null;
      if (held.size > 0)
        tcp.notify({ name: 'rejections', number: 0, shouldDeliver: () => true, deliver });
    };
  }
}
