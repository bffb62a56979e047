import { MessagePort as HostPort } from 'node:worker_threads';

import type { EventLoop } from '../../../node-internals/library/event-loop.ts';

/** A message port. It queues incoming messages until it is started. */
interface Port extends EventTarget {
  postMessage(value: unknown, transfer?: Transfer): void;
  start(): void;
  close(): void;
  ref(): void;
  unref(): void;
  hasRef(): boolean;
}
type Transfer = readonly unknown[] | { readonly transfer?: readonly unknown[] };
type Listening = Parameters<EventTarget['addEventListener']>;

interface Ports {
  readonly MessageChannel: new () => { readonly port1: Port; readonly port2: Port };
  readonly MessagePort: new () => Port;
  readonly receiveMessageOnPort: (port: unknown) => { readonly message: unknown } | undefined;
}

/**
 * The base class of ports in Node.js, which supports both EventEmitter and EventTarget listeners.
 */
interface NodeTarget extends EventTarget {
  emit(type: string, value?: unknown): boolean;
  listenerCount(type: string): number;
}
const NodeEventTarget = Object.getPrototypeOf(HostPort) as new () => NodeTarget;

/**
 * Defines `MessageChannel` for use within one process. Each message is delivered in a separate
 * event.
 */
export function defineMessagePorts(loop: EventLoop): Ports {
  const construction = { isAllowed: false };

  class MessagePort extends NodeEventTarget implements Port {
    /** The other end of the channel, or null once the port is closed. */
    #other: MessagePort | null = null;
    #waiting: unknown[] = [];
    #moves = loop.reuseCount;
    readonly #task = loop.task();
    #isStarted = false;
    #isListening = false;

    constructor() {
      if (!construction.isAllowed)
        throw Object.assign(new TypeError('Illegal constructor'), {
          code: 'ERR_CONSTRUCT_CALL_INVALID',
        });
      super();
      this.#task.unref();
      this.#task.begin();
    }

    static join(one: MessagePort, other: MessagePort): void {
      one.#other = other;
      other.#other = one;
    }

    static take(port: MessagePort): { readonly message: unknown } | undefined {
      const waiting = port.#inbox();
      return waiting.length === 0 ? undefined : { message: waiting.shift() };
    }

    postMessage(value: unknown, transfer: Transfer = []): void {
      const message = cloneMessage(value, transfer);
      const other = this.#other;
      if (other === null) return;
      other.#inbox().push(message);
      if (other.#isStarted) other.#deliverOne();
    }

    /** A package may hold a port across runs, so messages from an earlier run are discarded. */
    #inbox(): unknown[] {
      if (this.#moves !== loop.reuseCount) this.#waiting = [];
      this.#moves = loop.reuseCount;
      return this.#waiting;
    }

    #deliverOne(): void {
      loop.scheduleCallback('message', () => {
        if (!this.#isStarted || this.#waiting.length === 0) return;
        this.emit('message', this.#waiting.shift());
        this.#updateListening();
      });
    }

    start(): void {
      if (this.#isStarted || this.#other === null) return;
      this.#isStarted = true;
      for (let left = this.#inbox().length; left > 0; left -= 1) this.#deliverOne();
    }

    close(): void {
      const other = this.#other;
      if (other === null) return;
      for (const port of [this, other]) port.#other = null;
      this.#waiting.length = 0;
      for (const port of [this, other])
        loop.scheduleCallback('close', () => {
          port.#task.end();
          port.emit('close');
        });
    }

    ref(): void {
      this.#task.ref();
    }

    unref(): void {
      this.#task.unref();
    }

    hasRef(): boolean {
      return this.#task.hasRef;
    }

    override addEventListener(...args: Listening): void {
      super.addEventListener(...args);
      this.#updateListening();
    }

    override removeEventListener(...args: Listening): void {
      super.removeEventListener(...args);
      this.#updateListening();
    }

    /** As in Node.js, a `message` listener starts the port and keeps the process alive. */
    #updateListening(): void {
      const isListening = this.listenerCount('message') > 0;
      if (isListening === this.#isListening) return;
      this.#isListening = isListening;
      if (isListening) {
        this.ref();
        this.start();
      } else {
        this.unref();
        this.#isStarted = false;
      }
    }
  }
  // Inherits `onmessage` and the creation of event objects from the host's class.
  Object.setPrototypeOf(MessagePort.prototype, HostPort.prototype);

  class MessageChannel {
    readonly port1: MessagePort;
    readonly port2: MessagePort;

    constructor() {
      construction.isAllowed = true;
      try {
        this.port1 = new MessagePort();
        this.port2 = new MessagePort();
      } finally {
        construction.isAllowed = false;
      }
      MessagePort.join(this.port1, this.port2);
    }
  }
  const receiveMessageOnPort = (port: unknown): { readonly message: unknown } | undefined => {
    if (port instanceof MessagePort) return MessagePort.take(port);
    throw Object.assign(new TypeError('The "port" argument must be a MessagePort instance'), {
      code: 'ERR_INVALID_ARG_TYPE',
    });
  };
  return { MessageChannel, MessagePort, receiveMessageOnPort };
}

/** Returns the structured clone that the receiver gets. */
function cloneMessage(value: unknown, transfer: Transfer): unknown {
  const list = Array.isArray(transfer)
    ? (transfer as unknown[])
    : (transfer as { readonly transfer?: unknown[] }).transfer;
  return structuredClone(value, { transfer: (list ?? []) as ArrayBuffer[] });
}
