import type { NodeEnv, NodeId } from '../../../sim/engine/env.ts';
import type { BeginReply } from './bank-messages.ts';

interface Asker {
  readonly from: NodeId;
  readonly replyTo: number;
}

interface Request<Outcome> {
  /** Null while it is open. */
  outcome: Outcome | null;
  /** Who waits for its end. */
  readonly askers: Asker[];
}

/**
 * Takes each request of a client once, however often it is asked: who asks again is answered with the others, or at once
 * when the outcome is known.
 */
export class RequestDesk<Outcome extends string> {
  readonly #env: NodeEnv;
  readonly #requests = new Map<string, Request<Outcome>>();
  /** What the names of this incarnation's transactions begin with. */
  readonly #prefix: string;
  #sequence = 0;

  constructor(env: NodeEnv) {
    this.#env = env;
    this.#prefix = `${env.name}.${env.incarnation}.`;
  }

  /** After a restart all that it knows comes from the log. */
  clear(): void {
    this.#requests.clear();
  }

  /** The log says that this request was begun. */
  reopen(request: string): void {
    if (!this.#requests.has(request)) this.#requests.set(request, { outcome: null, askers: [] });
  }

  /** The log, or the disk just now, says how this request ended, which was taken or reopened. */
  decided(request: string, outcome: Outcome): void {
    this.#requests.get(request)!.outcome = outcome;
  }

  /** The name of the transaction that this request begins; null when it has begun already. */
  take(from: NodeId, request: string, replyTo: number): string | null {
    const asker = { from, replyTo };
    const known = this.#requests.get(request);
    if (known === undefined) {
      this.#requests.set(request, { outcome: null, askers: [asker] });
      this.#sequence += 1;
      return `${this.#prefix}${this.#sequence}`;
    }
    if (known.outcome === null) known.askers.push(asker);
    else this.#answer(asker, '', known.outcome, '');
    return null;
  }

  /** Tells everybody who has asked. */
  answer(gid: string, request: string, outcome: Outcome, reason: string): void {
    const { askers } = this.#requests.get(request)!;
    while (askers.length > 0) this.#answer(askers.shift()!, gid, outcome, reason);
  }

  #answer({ from, replyTo }: Asker, gid: string, outcome: Outcome, reason: string): void {
    const reply: BeginReply<Outcome> = { type: 'BeginReply', gid, outcome, reason };
    this.#env.reply(from, replyTo, reply);
  }
}
