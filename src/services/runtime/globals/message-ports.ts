import { MessagePort as HostPort } from 'node:worker_threads';

import { createNodeError, type EventLoop } from '../../node-internals/index.ts';
import { BROADCAST_INBOXES } from './broadcast-channel.ts';
import {
  ENDPOINTS,
  packMessage,
  unpackMessage,
  type Endpoint,
  type PackedMessage,
  type Sender,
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
  readonly pack: (value: unknown, transfer?: Transfer) => PackedMessage;
  /** Returns the value of a message, with ports of this thread for the transferred ones. */
  readonly unpack: (message: PackedMessage) => unknown;
}

/**
 * The base class of ports in Node.js, which supports both EventEmitter and EventTarget listeners.
 */
interface NodeTarget extends EventTarget {
  emit(type: string, value?: unknown): boolean;
  on(type: string, listener: (value: unknown) => void): this;
  once(type: string, listener: (value: unknown) => void): this;
  listenerCount(type: string): number;
}
const NodeEventTarget = Object.getPrototypeOf(HostPort) as new () => NodeTarget;

/** The method that makes the event for listeners of `addEventListener` and `onmessage`. */
const CREATE_EVENT: unique symbol = Object.getOwnPropertySymbols(HostPort.prototype).find(
  ({ description }) => description === 'kCreateEvent',
) as never;
const createHostEvent = Reflect.get(HostPort.prototype, CREATE_EVENT) as (
  data: unknown,
  type: string,
) => Event;

/** Defines `MessageChannel` for one thread. Each message is delivered in a separate event. */
export function defineMessagePorts(loop: EventLoop, reject: Sender['reject']): Ports {
  const construction: { endpoint: Endpoint | null } = { endpoint: null };
  const createPort = (endpoint: Endpoint): MessagePort => {
    construction.endpoint = endpoint;
    return new MessagePort();
  };
  const sender = { createChannel: () => new MessageChannel(), reject };
  const pack: Ports['pack'] = (value, transfer) => packMessage(sender, value, transfer);
  const unpack: Ports['unpack'] = (message) => unpackMessage(message, createPort).data;

  class MessagePort extends NodeEventTarget implements Port {
    #endpoint: Endpoint;
    #reuseCount = loop.reuseCount;
    readonly #task = loop.task();
    readonly #schedule = loop.createScheduler();
    #isStarted = false;
    #isListening = false;
    /** The ports of the message that is being dispatched. */
    #receivedPorts: readonly MessagePort[] = [];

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
      this.#task.begin('MessagePort');
      ENDPOINTS.set(this, endpoint);
      const onClose = (): void => {
        this.#schedule('close', () => {
          // The messages that were sent before are delivered first.
          if (this.#isStarted && this.#getInbox().length > 0) {
            onClose();
            return;
          }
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
      if (endpoint.other === null) this.#schedule('close', onClose);
    }

    static take(port: MessagePort): { readonly message: unknown } | undefined {
      const message = port.#getInbox().shift();
      return message === undefined ? undefined : { message: unpack(message) };
    }

    postMessage(...args: [value: unknown, transfer?: Transfer]): true | undefined {
      if ((args as unknown[]).length === 0) throw createNodeError('ERR_MISSING_ARGS', 'value');
      const message = pack(...args);
      const { other } = this.#endpoint;
      if (other === null || loop.hasExited) return undefined;
      (other.owner?.getInbox() ?? other.inbox).push(message);
      other.owner?.onMessage();
      return true;
    }

    /** A package may hold a port across runs, so messages from an earlier run are discarded. */
    #getInbox(): PackedMessage[] {
      if (this.#reuseCount !== loop.reuseCount) this.#endpoint.inbox.length = 0;
      this.#reuseCount = loop.reuseCount;
      return this.#endpoint.inbox;
    }

    #deliverOne(): void {
      this.#schedule('message', () => {
        const message = this.#isStarted ? this.#getInbox().shift() : undefined;
        if (message === undefined) return;
        const { data, ports } = unpackMessage(message, createPort);
        this.#receivedPorts = ports;
        this.emit('message', data);
        this.#updateListening();
      });
    }

    [CREATE_EVENT](data: unknown, type: string): Event {
      const event = createHostEvent.call(this, data, type);
      const value = Object.freeze(this.#receivedPorts);
      return type === 'message' ? Object.defineProperty(event, 'ports', { value }) : event;
    }

    start(): void {
      if (this.#isStarted) return;
      this.#isStarted = true;
      for (let left = this.#getInbox().length; left > 0; left -= 1) this.#deliverOne();
    }

    close(onClose?: () => void): void {
      if (typeof onClose === 'function') this.once('close', onClose);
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
  Object.defineProperty(MessageChannel.prototype, Symbol.toStringTag, { value: 'MessageChannel' });
  const receiveMessageOnPort = (port: unknown): { readonly message: unknown } | undefined => {
    if (port instanceof MessagePort) return MessagePort.take(port);
    const inbox = BROADCAST_INBOXES.get(port as object);
    if (inbox !== undefined) return inbox.length === 0 ? undefined : { message: inbox.shift() };
    throw Object.assign(new TypeError('The "port" argument must be a MessagePort instance'), {
      code: 'ERR_INVALID_ARG_TYPE',
    });
  };
  return { MessageChannel, MessagePort, receiveMessageOnPort, pack, unpack };
}

function createEndpoint(): Endpoint {
  return { inbox: [], other: null, owner: null };
}
