import { matchesGlob } from '../../../redis/index.ts';
import type { Session } from './session.ts';

/** Pub/sub subscriptions, by channel and by pattern. */
export class Channels {
  readonly #byChannel = new Map<string, Set<Session>>();
  readonly #byPattern = new Map<string, Set<Session>>();

  add(kind: 'channels' | 'patterns', name: string, session: Session): void {
    const listeners = this.#getSubscriptions(kind);
    session[kind].add(name);
    listeners.set(name, (listeners.get(name) ?? new Set()).add(session));
  }

  remove(kind: 'channels' | 'patterns', name: string, session: Session): void {
    const listeners = this.#getSubscriptions(kind);
    session[kind].delete(name);
    listeners.get(name)?.delete(session);
    if (listeners.get(name)?.size === 0) listeners.delete(name);
  }

  /** Removes all subscriptions of a session. */
  removeAll(session: Session): void {
    for (const kind of ['channels', 'patterns'] as const)
      for (const name of [...session[kind]]) this.remove(kind, name, session);
  }

  /** Returns the number of receivers. */
  publish(channel: string, text: string): number {
    let receivers = 0;
    for (const session of this.#byChannel.get(channel) ?? []) {
      session.queueReply({ push: ['message', channel, text] });
      receivers += 1;
    }
    for (const [pattern, sessions] of this.#byPattern) {
      if (!matchesGlob(pattern, channel)) continue;
      for (const session of sessions)
        session.queueReply({ push: ['pmessage', pattern, channel, text] });
      receivers += sessions.size;
    }
    return receivers;
  }

  names(): readonly string[] {
    return [...this.#byChannel.keys()];
  }

  countSubscribers(channel: string): number {
    return this.#byChannel.get(channel)?.size ?? 0;
  }

  get patterns(): number {
    return this.#byPattern.size;
  }

  #getSubscriptions(kind: 'channels' | 'patterns'): Map<string, Set<Session>> {
    return kind === 'channels' ? this.#byChannel : this.#byPattern;
  }
}
