import { globs } from '../../../redis/index.ts';
import type { Session } from './session.ts';

/** Pub/sub subscriptions, by channel and by pattern. */
export class Channels {
  readonly #byChannel = new Map<string, Set<Session>>();
  readonly #byPattern = new Map<string, Set<Session>>();

  add(kind: 'channels' | 'patterns', name: string, session: Session): void {
    const listeners = this.#of(kind);
    session[kind].add(name);
    listeners.set(name, (listeners.get(name) ?? new Set()).add(session));
  }

  remove(kind: 'channels' | 'patterns', name: string, session: Session): void {
    const listeners = this.#of(kind);
    session[kind].delete(name);
    listeners.get(name)?.delete(session);
    if (listeners.get(name)?.size === 0) listeners.delete(name);
  }

  /** Removes all subscriptions of a session. */
  forget(session: Session): void {
    for (const kind of ['channels', 'patterns'] as const)
      for (const name of [...session[kind]]) this.remove(kind, name, session);
  }

  /** Returns the number of receivers. */
  publish(channel: string, text: string): number {
    let told = 0;
    for (const session of this.#byChannel.get(channel) ?? []) {
      session.say({ push: ['message', channel, text] });
      told += 1;
    }
    for (const [pattern, sessions] of this.#byPattern) {
      if (!globs(pattern, channel)) continue;
      for (const session of sessions) session.say({ push: ['pmessage', pattern, channel, text] });
      told += sessions.size;
    }
    return told;
  }

  names(): readonly string[] {
    return [...this.#byChannel.keys()];
  }

  listenersOf(channel: string): number {
    return this.#byChannel.get(channel)?.size ?? 0;
  }

  get patterns(): number {
    return this.#byPattern.size;
  }

  #of(kind: 'channels' | 'patterns'): Map<string, Set<Session>> {
    return kind === 'channels' ? this.#byChannel : this.#byPattern;
  }
}
