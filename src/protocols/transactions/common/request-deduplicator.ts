import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import type { BeginReply } from './bank-messages.ts';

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
  #ended: ReadonlyMap<string, Outcome> | undefined;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#prefix = `${env.name}.${env.incarnation}.`;
  }

  /** Forgets all requests but those that `ended` before a checkpoint. The log has the others. */
  clear(ended?: ReadonlyMap<string, Outcome>): void {
    this.#ended = ended;
    this.#requests.clear();
  }

  /** Restores a request that the log shows as started. */
  reopen(request: string): void {
    if (!this.#requests.has(request)) this.#requests.set(request, { outcome: null, callers: [] });
  }

  /** Records the durable outcome of a request that was registered or restored. */
  decided(request: string, outcome: Outcome): void {
    this.#requests.get(request)!.outcome = outcome;
  }

  /**
   * Registers a request and returns the id of its new transaction, or null if it is a duplicate.
   */
  register(from: NodeId, request: string, replyTo: number): string | null {
    const caller = { from, replyTo };
    const outcome = this.#ended?.get(request);
    const known: Request<Outcome> | undefined =
      outcome === undefined ? this.#requests.get(request) : { outcome, callers: [] };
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
    const { callers } = this.#requests.get(request)!;
    while (callers.length > 0) this.#reply(callers.shift()!, gid, outcome, reason);
  }

  #reply({ from, replyTo }: Caller, gid: string, outcome: Outcome, reason: string): void {
    const reply: BeginReply<Outcome> = { type: 'BeginReply', gid, outcome, reason };
    this.#env.reply(from, replyTo, reply);
  }
}
