import type { CallResult, NodeEnv, NodeId, Task } from '../../../sim/engine/env.ts';
import type { EtcdMessage, EtcdReply } from './messages.ts';
import type { Change, Outcome } from './store.ts';

/** How long a client pauses before it tries again, µs. */
export const RETRY_US = 20_000;

/** A client's requests: to one server as long as it answers, and then to the next. */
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

  /** Null: no answer, and nobody knows whether the change was made; it has paused then. */
  *propose(change: Change): Task<Outcome | null> {
    const reply = this.#replyIn(yield* this.#send({ type: 'Propose', change }, this.#timeoutUs));
    if (reply === null) yield* this.#env.sleep(RETRY_US);
    return reply?.outcome ?? null;
  }

  /** Null: no answer. */
  *ask(message: EtcdMessage, patienceUs: number): Task<EtcdReply | null> {
    return this.#replyIn(yield* this.#send(message, patienceUs));
  }

  #send(message: EtcdMessage, patienceUs: number): Task<CallResult<EtcdReply>> {
    return this.#env.call<EtcdReply>(this.#servers[this.#server]!, message, patienceUs);
  }

  /** Null: there is none; the next request goes to the next server. */
  #replyIn(result: CallResult<EtcdReply>): EtcdReply | null {
    if (result.ok && result.message.status !== 'refused') return result.message;
    this.#server = (this.#server + 1) % this.#servers.length;
    return null;
  }
}
