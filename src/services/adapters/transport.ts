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

const DELIVERED: ContextKey<Set<string>> = Symbol('delivered attempts');
/** The key of a buffer's bytes, in hexadecimal, in a message on the network. */
const BYTES = '$bytes';

/** Carries the adapter's messages, and the requests of the suite's clients, on the simulated network. */
export class Transport {
  /** Messages that arrive before a handler is set are lost, as they are at a closed port. */
  onMessage: ((from: string, message: unknown) => unknown) | null = null;
  onRequest: ((request: Request) => Promise<Reply>) | null = null;
  readonly #node: Endpoint;
  readonly #waiting = new Map<string, (reply: Reply) => void>();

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
    return new Promise((resolve) => this.#waiting.set(attempt, resolve));
  }

  async deliver(from: NodeId, message: Message): Promise<void> {
    const { env } = this.#node;
    const { type, attempt, body: encoded } = message as Envelope;
    const body = decode(encoded);
    if (attempt === undefined) await this.onMessage?.(env.nameOf(from), body);
    else if (type.endsWith('Reply')) {
      this.#waiting.get(attempt)?.(body as Reply);
      this.#waiting.delete(attempt);
    } else {
      const delivered = IncarnationEnv.hostOf(env).simulation.context.getOrCreate(
        DELIVERED,
        () => new Set<string>(),
      );
      if (delivered.has(attempt)) return;
      delivered.add(attempt);
      const reply = (await this.onRequest?.(body as Request)) ?? {
        type: 'refused',
        error: 'server() has not returned',
      };
      this.#post(from, { type: type.replace(/Request$/, 'Reply'), attempt, body: reply });
    }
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
