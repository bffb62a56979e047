import type { NodeEnv } from '../../../sim/engine/env.ts';
import { error } from '../../../redis/index.ts';
import type { Session } from './session.ts';
import type { TypedReply } from './resp-writer.ts';

/** A blocking command that is waiting for data. */
export interface Waiting {
  /** The awaited keys, each prefixed with its database index. */
  readonly keys: readonly string[];
  /** Retries the command. Returns null if there is still no data. */
  readonly attempt: () => TypedReply | null;
  /** The reply on timeout. */
  readonly timeoutReply: TypedReply;
}

const TIMER = 'waits ';
const ROLE_CHANGED = error(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
);

/** Blocked clients, in the order in which they blocked. */
export class BlockedClients {
  readonly #env: NodeEnv;
  readonly #sessions = new Set<Session>();
  /** Keys that have changed since blocked clients were last served. */
  readonly #touched = new Set<string>();
  #served: Session[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  get count(): number {
    return this.#sessions.size;
  }

  /** A `timeoutUs` of 0 blocks indefinitely. */
  add(session: Session, waiting: Waiting, timeoutUs: number): void {
    session.waiting = waiting;
    this.#sessions.add(session);
    if (timeoutUs > 0) this.#env.setTimer(`${TIMER}${session.id}`, timeoutUs);
  }

  touched(key: string): void {
    if (this.#sessions.size > 0) this.#touched.add(key);
  }

  remove(session: Session): void {
    if (!this.#sessions.delete(session)) return;
    session.waiting = null;
    this.#env.cancelTimer(`${TIMER}${session.id}`);
  }

  onTimer(name: string): void {
    if (!name.startsWith(TIMER)) return;
    const id = Number(name.slice(TIMER.length));
    for (const session of this.#sessions) if (session.id === id) this.timeOut(session);
  }

  /** Unblocks a client with its timeout reply. */
  timeOut(session: Session): void {
    session.queueReply(session.waiting!.timeoutReply);
    this.remove(session);
    this.#served.push(session);
  }

  /** Redis' `disconnectAllBlockedClients`, for a server that starts to follow another one. */
  disconnectAll(): void {
    for (const session of this.#sessions) {
      session.queueReply(ROLE_CHANGED);
      session.isClosing = true;
      this.remove(session);
    }
  }

  /** Replies to the clients whose keys now have data. */
  serve(): void {
    for (const key of this.#touched) {
      this.#touched.delete(key);
      for (const session of this.#sessions) {
        if (!session.waiting!.keys.includes(key)) continue;
        const reply = session.waiting!.attempt();
        if (reply === null) continue;
        session.queueReply(reply);
        this.remove(session);
        this.#served.push(session);
      }
    }
  }

  /** Lets a client that was held up by something else continue with its buffered commands. */
  resume(session: Session): void {
    this.#served.push(session);
  }

  /** Returns the next unblocked client, whose buffered commands can now run. */
  next(): Session | undefined {
    return this.#served.shift();
  }
}
