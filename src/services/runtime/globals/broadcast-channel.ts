import type { EventLoop } from '../../node-internals/index.ts';

type Handler = ((event: MessageEvent) => unknown) | null;
type Listener = Parameters<EventTarget['addEventListener']>[1];

/**
 * Creates the `BroadcastChannel` class of one process. Each channel with the same name receives a
 * message in a separate event.
 */
export function defineBroadcastChannel(
  loop: EventLoop,
  onReuse: (begin: () => void) => void,
): new (name: string) => EventTarget {
  const open = new Set<BroadcastChannel>();
  onReuse(() => {
    open.clear();
  });

  class BroadcastChannel extends EventTarget {
    readonly name: string;
    readonly #task = loop.task();
    readonly #handlers = new Map<string, Handler>();

    constructor(name: unknown) {
      super();
      this.name = String(name);
      this.#task.ref();
      this.#task.begin();
      open.add(this);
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

    postMessage(value: unknown): void {
      if (!open.has(this))
        throw new DOMException('BroadcastChannel is closed.', 'InvalidStateError');
      for (const other of open) {
        if (other === this || other.name !== this.name) continue;
        const data: unknown = structuredClone(value);
        loop.scheduleCallback('message', () => {
          if (open.has(other)) other.dispatchEvent(new MessageEvent('message', { data }));
        });
      }
    }

    close(): void {
      if (open.delete(this)) this.#task.end();
    }

    ref(): this {
      this.#task.ref();
      return this;
    }

    unref(): this {
      this.#task.unref();
      return this;
    }
  }
  return BroadcastChannel;
}
