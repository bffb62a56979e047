import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import {
  IncarnationEnv,
  type ContextKey,
  type Message,
  type NodeEnv,
  type NodeId,
} from '../../sim/index.ts';
import { describeValue, isMapping } from '../../util/index.ts';

/** An operation with an id that its retries keep. */
export interface Request extends OperationRequest {
  readonly id: string;
}

/** The outcome of one attempt. `refused` means that it had no effect, so another server may be asked. */
export type Reply =
  | Outcome
  | {
      readonly type: 'refused';
      readonly error: string;
      /** Set if the adapter called `refuse()`, and not the suite on its behalf. */
      readonly isByAdapter?: true;
    };

interface Envelope extends Message {
  /** Identifies one attempt of a client. The messages of the adapter have none. */
  readonly attempt?: string;
  readonly body: unknown;
}

/** The part of `AdapterNode` that the transport uses. */
interface Endpoint {
  readonly env: NodeEnv;
  createId(): string;
  reject(problem: string, fix: string): never;
}

export const DUPLICATE_REQUEST = 'duplicate request';
export const UNEXPECTED_REPLY = 'no request waits for it';

const DELIVERED: ContextKey<Set<string>> = Symbol('delivered attempts');
/** The key of a buffer's bytes, in hexadecimal, in a message on the network. */
const BYTES = '$bytes';

/** Carries the adapter's messages, and the requests of the suite's clients, on the simulated network. */
export class Transport {
  /** Messages that arrive before a handler is set are lost, as they are at a closed port. */
  onMessage: ((from: string, message: unknown) => unknown) | null = null;
  /** Returns null while the user's code has not started. */
  onRequest: ((request: Request) => Promise<Reply> | null) | null = null;
  /** The reason why a message that finds no handler is lost. */
  unhandledReason = 'server() has not returned';
  readonly #node: Endpoint;
  readonly #waiting = new Map<string, { request: Request; resolve: (reply: Reply) => void }>();

  constructor(node: Endpoint) {
    this.#node = node;
  }

  readonly send = (to: string, message: unknown, type?: string): void => {
    const own = (message as { type?: unknown } | null)?.type;
    const name =
      type ?? (typeof own === 'string' || typeof own === 'number' ? String(own) : 'Message');
    this.#post(this.#findNode(to), { type: name, body: message });
  };

  /** The promise never settles if a message is lost. A request is delivered at most once. */
  request(to: string, request: Request, name = 'Client'): Promise<Reply> {
    const attempt = this.#node.createId();
    this.#post(this.#findNode(to), { type: `${name}Request`, attempt, body: request });
    return new Promise((resolve) => this.#waiting.set(attempt, { request, resolve }));
  }

  /** Stops waiting for the reply, so that the trace shows a late one as dropped. */
  abandon(request: Request): void {
    for (const [attempt, waiting] of this.#waiting)
      if (waiting.request === request) this.#waiting.delete(attempt);
  }

  async deliver(from: NodeId, message: Message): Promise<void> {
    const { env } = this.#node;
    const { type, attempt, body: encoded } = message as Envelope;
    const body = decode(encoded);
    if (attempt === undefined) {
      if (this.onMessage === null) this.markDropped(this.unhandledReason);
      else await this.onMessage(env.nameOf(from), body);
    } else if (type.endsWith('Reply')) {
      const resolve = this.#waiting.get(attempt)?.resolve;
      if (resolve === undefined) this.markDropped(UNEXPECTED_REPLY);
      else resolve(body as Reply);
      this.#waiting.delete(attempt);
    } else {
      const delivered = IncarnationEnv.hostOf(env).simulation.context.getOrCreate(
        DELIVERED,
        () => new Set<string>(),
      );
      if (delivered.has(attempt)) {
        this.markDropped(DUPLICATE_REQUEST);
        return;
      }
      delivered.add(attempt);
      const replied = this.onRequest?.(body as Request) ?? null;
      const error = this.unhandledReason;
      if (replied === null) this.markDropped(error);
      const reply = (await replied) ?? { type: 'refused', error };
      this.#post(from, { type: type.replace(/Request$/, 'Reply'), attempt, body: reply });
    }
  }

  /**
   * Notes in the trace that the user's code did not get the message of an event, by default the
   * current one, and returns that event. Without a reason, it takes the note back.
   */
  markDropped(reason: string | undefined, event?: number): number {
    const { trace } = IncarnationEnv.hostOf(this.#node.env).simulation;
    trace.setDropReason(event ?? trace.events, reason);
    return event ?? trace.events;
  }

  #post(to: NodeId, envelope: Envelope): void {
    let text: string;
    try {
      text = JSON.stringify(envelope, encodeBytes);
    } catch (error) {
      this.#node.reject(
        `a message cannot be copied (${String(error)})`,
        'Send only JSON values and buffers',
      );
    }
    this.#node.env.send(to, JSON.parse(text) as Envelope);
  }

  #findNode(name: string): NodeId {
    const { hosts } = IncarnationEnv.hostOf(this.#node.env).simulation;
    return (
      hosts.find((host) => host.name === name)?.id ??
      this.#node.reject(
        `send() got ${describeValue(name)} as its receiver`,
        'Call send(to, message) with one of the names in `servers`',
      )
    );
  }
}

function encodeBytes(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const original = this[key];
  if (value instanceof Map || value instanceof Set || value instanceof Promise)
    throw new TypeError(`${key} is a ${value.constructor.name}`);
  return original instanceof Uint8Array
    ? { [BYTES]: Buffer.from(original).toString('hex') }
    : value;
}

/** Returns a copy, because a duplicate of the message may still be on its way. */
function decode(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(decode);
  if (!isMapping(value)) return value;
  if (typeof value[BYTES] === 'string') return Buffer.from(value[BYTES], 'hex');
  const copy = { ...value };
  for (const key of Object.keys(copy)) copy[key] = decode(copy[key]);
  return copy;
}
