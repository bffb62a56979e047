import type { CallResult, NodeEnv, NodeId, Task } from '../../../../sim/engine/env.ts';
import { isNoScript } from '../../../../redis/index.ts';
import type { RedisReply, RedisRequest, Reply } from '../../../../redis/index.ts';
import type { RedlockConfig } from '../config.ts';

/** What is asked of nodes. */
export interface Errand {
  /** The request as it is at this moment. */
  readonly request: () => RedisRequest;
  /** Told each time that it leaves for a node. */
  readonly sending?: ((node: NodeId) => void) | undefined;
}

/** Talks to Redis servers: sends a script again that a restart has forgotten, and finds the primary of a pair. */
export class RedisCaller {
  readonly #env: NodeEnv;
  readonly #config: RedlockConfig;
  readonly #retriesNoScript: () => boolean;
  readonly #onNoScript: (node: NodeId, request: RedisRequest) => void;
  #primary: NodeId = 0;

  constructor(
    env: NodeEnv,
    config: RedlockConfig,
    retriesNoScript: () => boolean,
    onNoScript: (node: NodeId, request: RedisRequest) => void,
  ) {
    this.#env = env;
    this.#config = config;
    this.#retriesNoScript = retriesNoScript;
    this.#onNoScript = onNoScript;
  }

  /** Sends `request`, which the errand has just made. `then` gets the answer, however late, up to the time to live. */
  *ask(node: NodeId, request: RedisRequest, errand: Errand, then: (reply: Reply) => void): Task {
    errand.sending?.(node);
    const { failover, ttlUs } = this.#config;
    let reply = failover
      ? yield* this.#insist(node, request)
      : replyIn(yield* this.#env.call<RedisReply>(node, request, ttlUs));
    if (reply !== undefined && isNoScript(reply)) {
      this.#onNoScript(node, request);
      if (this.#retriesNoScript()) reply = yield* this.#sendScript(node, request, errand);
    }
    if (reply !== undefined) then(reply);
  }

  #sendScript(node: NodeId, first: RedisRequest, errand: Errand): Task<Reply | undefined> {
    errand.sending?.(node);
    const command = ['EVAL', ...first.command.slice(1)];
    return this.#call(node, { type: errand.request().type, command });
  }

  /**
   * Of a pair either may lead: a release that nobody has carried out goes to the other one, again and again, as long as the lock
   * can live. (Redisson tries a command several times, for some seconds.)
   */
  *#insist(node: NodeId, request: RedisRequest): Task<Reply | undefined> {
    const { nodeTimeoutUs, ttlUs } = this.#config;
    const untilUs = this.#env.monotonicUs() + ttlUs;
    let reply = yield* this.#call(node, request);
    if (request.type !== 'Release') return reply;
    while ((reply === undefined || isReadOnly(reply)) && this.#env.monotonicUs() < untilUs) {
      if (reply !== undefined) yield* this.#env.sleep(nodeTimeoutUs);
      reply = yield* this.#call(node, request);
    }
    return reply;
  }

  /** Asks node 0 for a number; `then` gets null when there is none in time. */
  *integer(request: RedisRequest, then: (answer: number | null) => void): Task {
    const { nodeTimeoutUs } = this.#config;
    const result = yield* this.#env.call<RedisReply>(this.#primary, request, nodeTimeoutUs);
    const reply = result.ok ? result.message.reply : null;
    then(typeof reply === 'number' ? reply : null);
  }

  *#call(node: NodeId, request: RedisRequest): Task<Reply | undefined> {
    const { failover, nodeTimeoutUs, ttlUs } = this.#config;
    const address = failover ? this.#primary : node;
    const timeoutUs = failover ? nodeTimeoutUs : ttlUs;
    const result = yield* this.#env.call<RedisReply>(address, request, timeoutUs);
    const refused = result.ok && isReadOnly(result.message.reply);
    // The other one of the pair may have taken over.
    if (failover && (!result.ok || refused) && address === this.#primary)
      this.#primary = 1 - address;
    return replyIn(result);
  }
}

/** Undefined: there was none in time (null is Redis' nil). */
function replyIn(result: CallResult<RedisReply>): Reply | undefined {
  return result.ok ? result.message.reply : undefined;
}

function isReadOnly(reply: Reply): boolean {
  return (
    typeof reply === 'object' &&
    reply !== null &&
    'error' in reply &&
    reply.error.startsWith('READONLY')
  );
}
