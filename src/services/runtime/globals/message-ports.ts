import { MessagePort as HostPort } from 'node:worker_threads';

import type { EventLoop } from '../../node-internals/index.ts';
import {
  ENDPOINTS,
  packMessage,
  type Endpoint,
  type PackedMessage,
  type Transfer,
} from './message-clone.ts';

/** A message port. It queues incoming messages until it is started. */
interface Port extends NodeTarget {
  postMessage(value: unknown, transfer?: Transfer): void;
  start(): void;
  close(): void;
  ref(): void;
  unref(): void;
  hasRef(): boolean;
}
type Listening = Parameters<EventTarget['addEventListener']>;

export interface Ports {
  readonly MessageChannel: new () => { readonly port1: Port; readonly port2: Port };
  readonly MessagePort: new () => Port;
  readonly receiveMessageOnPort: (port: unknown) => { readonly message: unknown } | undefined;
  /** Returns the value of a message, with ports of this thread for the transferred ones. */
  readonly unpack: (message: PackedMessage) => unknown;
}

/**
 * The base class of ports in Node.js, which supports both EventEmitter and EventTarget listeners.
 */
interface NodeTarget extends EventTarget {
  emit(type: string, value?: unknown): boolean;
  on(type: string, listener: (value: unknown) => void): this;
  listenerCount(type: string): number;
}
const NodeEventTarget = Object.getPrototypeOf(HostPort) as new () => NodeTarget;

/** Defines `MessageChannel` for one thread. Each message is delivered in a separate event. */
export function defineMessagePorts(loop: EventLoop): Ports {
  const construction: { endpoint: Endpoint | null } = { endpoint: null };
  const createPort = (endpoint: Endpoint): MessagePort => {
    construction.endpoint = endpoint;
    return new MessagePort();
  };
  const unpack = ({ root, ports }: PackedMessage): unknown => {
    for (const [endpoint, places] of ports) {
      const port = createPort(endpoint);
      for (const place of places) place(port);
    }
    return root.value;
  };

  class MessagePort extends NodeEventTarget implements Port {
    #endpoint: Endpoint;
    #reuseCount = loop.reuseCount;
    readonly #task = loop.task();
    #isStarted = false;
    #isListening = false;

    constructor() {
      const { endpoint } = construction;
      if (endpoint === null)
        throw Object.assign(new TypeError('Illegal constructor'), {
          code: 'ERR_CONSTRUCT_CALL_INVALID',
        });
      construction.endpoint = null;
      super();
      this.#endpoint = endpoint;
      this.#task.unref();
      this.#task.begin();
      ENDPOINTS.set(this, endpoint);
      const onClose = (): void => {
        loop.scheduleCallback('close', () => {
          this.#task.end();
          this.emit('close');
        });
      };
      endpoint.owner = {
        onClose,
        getInbox: () => this.#getInbox(),
        onMessage: () => {
          if (this.#isStarted) this.#deliverOne();
        },
        onTransfer: () => {
          this.#endpoint = createEndpoint();
          ENDPOINTS.set(this, this.#endpoint);
          onClose();
        },
      };
      // The other end was closed while this one was in transit.
      if (endpoint.other === null) loop.scheduleCallback('close', onClose);
    }

    static take(port: MessagePort): { readonly message: unknown } | undefined {
      const message = port.#getInbox().shift();
      return message === undefined ? undefined : { message: unpack(message) };
    }

    postMessage(value: unknown, transfer?: Transfer | null): void {
      const message = packMessage(value, transfer ?? []);
      const { other } = this.#endpoint;
      if (other === null || loop.hasExited) return;
      (other.owner?.getInbox() ?? other.inbox).push(message);
      other.owner?.onMessage();
    }

    /** A package may hold a port across runs, so messages from an earlier run are discarded. */
    #getInbox(): PackedMessage[] {
      if (this.#reuseCount !== loop.reuseCount) this.#endpoint.inbox.length = 0;
      this.#reuseCount = loop.reuseCount;
      return this.#endpoint.inbox;
    }

    #deliverOne(): void {
      loop.scheduleCallback('message', () => {
        const received = this.#isStarted ? MessagePort.take(this) : undefined;
        if (received === undefined) return;
        this.emit('message', received.message);
        this.#updateListening();
      });
    }

    start(): void {
      if (this.#isStarted) return;
      this.#isStarted = true;
      for (let left = this.#getInbox().length; left > 0; left -= 1) this.#deliverOne();
    }

    close(): void {
      const { other, inbox } = this.#endpoint;
      if (other === null) return;
      inbox.length = 0;
      for (const endpoint of [this.#endpoint, other]) {
        endpoint.other = null;
        endpoint.owner?.onClose();
      }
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
      const [one, other] = [createEndpoint(), createEndpoint()];
      one.other = other;
      other.other = one;
      this.port1 = createPort(one);
      this.port2 = createPort(other);
    }
  }
  const receiveMessageOnPort = (port: unknown): { readonly message: unknown } | undefined => {
    if (port instanceof MessagePort) return MessagePort.take(port);
    throw Object.assign(new TypeError('The "port" argument must be a MessagePort instance'), {
      code: 'ERR_INVALID_ARG_TYPE',
    });
  };
  return { MessageChannel, MessagePort, receiveMessageOnPort, unpack };
}

function createEndpoint(): Endpoint {
  return { inbox: [], other: null, owner: null };
}
