import { createNodeError, type EventLoop } from '../../node-internals/index.ts';
import { cloneInServiceRealm, withEnvironments } from './message-clone.ts';

type Handler = ((event: MessageEvent) => unknown) | null;
type Listener = Parameters<EventTarget['addEventListener']>[1];

/** An open channel, as the other threads of its process see it. */
export interface Subscription {
  readonly name: string;
  readonly deliver: (data: unknown) => void;
}

/** The messages that each channel has not dispatched yet. */
export const BROADCAST_INBOXES: WeakMap<object, unknown[]> = new WeakMap();

/**
 * Creates the `BroadcastChannel` class of one thread. Each channel with the same name receives a
 * message in a separate event.
 * @param open The channels of all threads of the process.
 */
export function defineBroadcastChannel(
  loop: EventLoop,
  open: Set<Subscription>,
): new (name: string) => EventTarget {
  return class BroadcastChannel extends EventTarget {
    readonly #task = loop.task();
    readonly #handlers = new Map<string, Handler>();
    readonly #subscription: Subscription;

    constructor(...args: unknown[]) {
      if (args.length === 0) throw createNodeError('ERR_MISSING_ARGS', 'name');
      super();
      const inbox: unknown[] = [];
      const schedule = loop.createScheduler();
      const deliver = (data: unknown): void => {
        inbox.push(data);
        schedule('message', () => {
          if (open.has(this.#subscription) && inbox.length > 0)
            this.dispatchEvent(new MessageEvent('message', { data: inbox.shift() }));
        });
      };
      this.#subscription = { name: String(args[0]), deliver };
      BROADCAST_INBOXES.set(this, inbox);
      this.#task.begin('MessagePort');
      open.add(this.#subscription);
    }

    get name(): string {
      return this.#subscription.name;
    }

    get onmessage(): Handler {
      return this.#handlers.get('message') ?? null;
    }

    set onmessage(handler: Handler) {
      this.#handle('message', handler);
    }

    get onmessageerror(): Handler {
      return this.#handlers.get('messageerror') ?? null;
    }

    set onmessageerror(handler: Handler) {
      this.#handle('messageerror', handler);
    }

    #handle(type: string, handler: Handler): void {
      const before = this.#handlers.get(type) ?? null;
      if (before !== null) this.removeEventListener(type, before as Listener);
      this.#handlers.set(type, handler);
      if (handler !== null) this.addEventListener(type, handler as Listener);
    }

    postMessage(...args: unknown[]): void {
      if (args.length === 0) throw createNodeError('ERR_MISSING_ARGS', 'message');
      if (!open.has(this.#subscription))
        throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
      const message: unknown = withEnvironments(args[0], cloneInServiceRealm);
      for (const other of open)
        if (other !== this.#subscription && other.name === this.name && !loop.hasExited)
          other.deliver(cloneInServiceRealm(message));
    }

    close(): void {
      if (open.delete(this.#subscription)) this.#task.end();
    }

    ref(): this {
      this.#task.ref();
      return this;
    }

    unref(): this {
      this.#task.unref();
      return this;
    }
  };
}
