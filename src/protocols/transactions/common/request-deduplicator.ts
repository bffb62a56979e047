import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import type { BeginReply } from './bank-messages.ts';
import type { Watermarks } from './watermarks.ts';

interface Caller {
  readonly from: NodeId;
  readonly replyTo: number;
}

interface Request<Outcome> {
  /** Null while the transaction is in progress. */
  outcome: Outcome | null;
  /** Callers that are waiting for the outcome. */
  readonly callers: Caller[];
}

/**
 * Deduplicates client requests by request id. A retry waits with the original request, or gets the
 * outcome immediately if it is known.
 */
export class RequestDeduplicator<Outcome extends string> {
  readonly #env: NodeEnv;
  readonly #requests = new Map<string, Request<Outcome>>();
  /** Prefix of the transaction ids of this incarnation. */
  readonly #prefix: string;
  #sequence = 0;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#prefix = `${env.name}.${env.incarnation}.`;
  }

  get size(): number {
    return this.#requests.size;
  }

  has(request: string): boolean {
    return this.#requests.has(request);
  }

  clear(): void {
    this.#requests.clear();
  }

  /** Forgets the requests that their clients have finished. The owner must reject their copies. */
  prune(finished: Watermarks): void {
    finished.prune(this.#requests);
  }

  /** Restores a request that the log shows as started. */
  reopen(request: string): void {
    if (!this.#requests.has(request)) this.#requests.set(request, { outcome: null, callers: [] });
  }

  /** Records the durable outcome of a request that was registered or restored. */
  decided(request: string, outcome: Outcome): void {
    const known = this.#requests.get(request);
    if (known !== undefined) known.outcome = outcome;
  }

  /**
   * Registers a request and returns the id of its new transaction, or null if it is a duplicate.
   */
  register(from: NodeId, request: string, replyTo: number): string | null {
    const caller = { from, replyTo };
    const known = this.#requests.get(request);
    if (known === undefined) {
      this.#requests.set(request, { outcome: null, callers: [caller] });
      this.#sequence += 1;
      return `${this.#prefix}${this.#sequence}`;
    }
    if (known.outcome === null) known.callers.push(caller);
    else this.#reply(caller, '', known.outcome, '');
    return null;
  }

  /** Sends the outcome to every waiting caller. */
  replyToAll(gid: string, request: string, outcome: Outcome, reason: string): void {
    const callers = this.#requests.get(request)?.callers ?? [];
    while (callers.length > 0) this.#reply(callers.shift()!, gid, outcome, reason);
  }

  #reply({ from, replyTo }: Caller, gid: string, outcome: Outcome, reason: string): void {
    const reply: BeginReply<Outcome> = { type: 'BeginReply', gid, outcome, reason };
    this.#env.reply(from, replyTo, reply);
  }
}
