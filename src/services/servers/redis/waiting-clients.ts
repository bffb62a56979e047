import type { NodeEnv } from '../../../sim/engine/env.ts';
import type { Session } from './session.ts';
import type { TypedReply } from './resp-writer.ts';

/** A blocking command that found nothing so far. */
export interface Waiting {
  /** With their database before them. */
  readonly keys: readonly string[];
  /** Tries once more: null when there still is nothing. */
  readonly attempt: () => TypedReply | null;
  /** The answer when the time is over. */
  readonly missed: TypedReply;
}

const TIMER = 'waits ';

/** Clients with a blocking command, in the order in which they began to wait. */
export class WaitingClients {
  readonly #env: NodeEnv;
  readonly #sessions = new Set<Session>();
  /** Keys that changed since somebody looked. */
  readonly #touched = new Set<string>();
  #served: Session[] = [];

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  get count(): number {
    return this.#sessions.size;
  }

  /** `timeoutUs`: 0 for ever. */
  add(session: Session, waiting: Waiting, timeoutUs: number): void {
    session.waiting = waiting;
    this.#sessions.add(session);
    if (timeoutUs > 0) this.#env.setTimer(`${TIMER}${session.id}`, timeoutUs);
  }

  touched(key: string): void {
    if (this.#sessions.size > 0) this.#touched.add(key);
  }

  forget(session: Session): void {
    if (!this.#sessions.delete(session)) return;
    session.waiting = null;
    this.#env.cancelTimer(`${TIMER}${session.id}`);
  }

  onTimer(name: string): void {
    if (!name.startsWith(TIMER)) return;
    const id = Number(name.slice(TIMER.length));
    for (const session of this.#sessions) if (session.id === id) this.miss(session);
  }

  /** Its time is over. */
  miss(session: Session): void {
    session.say(session.waiting!.missed);
    this.forget(session);
    this.#served.push(session);
  }

  /** Answers those for whom there is something now. */
  serve(): void {
    for (const key of this.#touched) {
      this.#touched.delete(key);
      for (const session of this.#sessions) {
        if (!session.waiting!.keys.includes(key)) continue;
        const reply = session.waiting!.attempt();
        if (reply === null) continue;
        session.say(reply);
        this.forget(session);
        this.#served.push(session);
      }
    }
  }

  /** The next client that has had its answer, and may go on with what it sent meanwhile. */
  next(): Session | undefined {
    return this.#served.shift();
  }
}
