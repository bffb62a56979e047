// A rejected write is reported as failed, so no copy of it may ever be executed. A server therefore
// handles each write once, and only if it names the server's current incarnation. This does what a
// TCP connection does: it drops duplicates and ends with a restart.

import type { CallResult, Message, NodeEnv, NodeId, Task } from '../../sim/index.ts';
import {
  createRejection,
  type Request,
  type Restarted,
  type TierResponse,
  type Write,
} from './messages.ts';
import { RecentRequests } from './recent-requests.ts';

const FIRST_INCARNATION = 1;

/** The server's side: decides which writes the server may execute or reject. */
export class WriteFence {
  readonly #env: NodeEnv;
  readonly #requests = new RecentRequests();

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  /** Returns false for a write that may have been handled before. Other messages always pass. */
  admit(from: NodeId, message: Message, replyTo: number): boolean {
    if (message.type !== 'Write') return true;
    const { incarnation } = this.#env;
    if (((message as Write).incarnation ?? FIRST_INCARNATION) === incarnation)
      return this.#requests.isNew(from, replyTo);
    const response: Restarted = { type: 'Restarted', incarnation };
    this.#env.reply(from, replyTo, response);
    return false;
  }
}

/** The caller's side: sends requests, and names the receiver's incarnation in writes. */
export class FencedCaller {
  readonly #env: NodeEnv;
  readonly #incarnations = new Map<NodeId, number>();

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  call(server: NodeId, request: Request, timeoutUs: number): Task<CallResult<TierResponse>> {
    return request.type === 'Write'
      ? this.#write(server, request, timeoutUs)
      : this.#env.call<TierResponse>(server, request, timeoutUs);
  }

  /** Repeats the write once if the server has restarted. */
  *#write(server: NodeId, write: Write, timeoutUs: number): Task<CallResult<TierResponse>> {
    const deadlineUs = this.#env.monotonicUs() + timeoutUs;
    const first = yield* this.#send(server, write, timeoutUs);
    if (!first.ok) return first;
    if (first.message.type === 'Answer') return { ...first, message: first.message };
    const leftUs = Math.max(1, deadlineUs - this.#env.monotonicUs());
    const second = yield* this.#send(server, write, leftUs);
    if (!second.ok) return second;
    const response = second.message.type === 'Answer' ? second.message : createRejection('server');
    // An earlier incarnation may have executed a copy of the first request.
    const status = response.status === 'ok' ? 'ok' : 'unknown';
    return { ...second, message: { ...response, status } };
  }

  *#send(
    server: NodeId,
    write: Write,
    timeoutUs: number,
  ): Task<CallResult<TierResponse | Restarted>> {
    const incarnation = this.#incarnations.get(server) ?? FIRST_INCARNATION;
    const request: Write = { ...write, incarnation };
    const result = yield* this.#env.call<TierResponse | Restarted>(server, request, timeoutUs);
    if (result.ok && result.message.type === 'Restarted')
      this.#incarnations.set(server, result.message.incarnation);
    return result;
  }
}
