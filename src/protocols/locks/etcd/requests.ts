import type { CallResult, NodeEnv, NodeId, Task } from '../../../sim/engine/env.ts';
import type { EtcdMessage, EtcdReply } from './messages.ts';
import type { Change, Outcome } from './store.ts';

/** The pause before a retry, in µs. */
export const RETRY_US = 20_000;

/** Sends a client's requests to one server, and fails over to the next if it does not respond. */
export class Requests {
  readonly #env: NodeEnv;
  readonly #servers: readonly NodeId[];
  readonly #timeoutUs: number;
  #server: number;

  constructor(env: NodeEnv, servers: readonly NodeId[], timeoutUs: number) {
    this.#env = env;
    this.#servers = servers;
    this.#timeoutUs = timeoutUs;
    this.#server = env.random('server').below(servers.length);
  }

  /**
   * Proposes a change. If there is no response, it pauses and returns null: the outcome is unknown.
   */
  *propose(change: Change): Task<Outcome | null> {
    const reply = this.#takeReply(yield* this.#send({ type: 'Propose', change }, this.#timeoutUs));
    if (reply === null) yield* this.#env.sleep(RETRY_US);
    return reply?.outcome ?? null;
  }

  /** Sends a request. Returns null if there is no response. */
  *call(message: EtcdMessage, timeoutUs: number): Task<EtcdReply | null> {
    return this.#takeReply(yield* this.#send(message, timeoutUs));
  }

  #send(message: EtcdMessage, timeoutUs: number): Task<CallResult<EtcdReply>> {
    return this.#env.call<EtcdReply>(this.#servers[this.#server]!, message, timeoutUs);
  }

  /**
   * Returns the reply. On a timeout or a rejection, it selects the next server and returns null.
   */
  #takeReply(result: CallResult<EtcdReply>): EtcdReply | null {
    if (result.ok && result.message.status !== 'refused') return result.message;
    this.#server = (this.#server + 1) % this.#servers.length;
    return null;
  }
}
