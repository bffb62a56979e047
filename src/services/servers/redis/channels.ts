import { matchesGlob } from '../../../redis/index.ts';
import type { Session } from './session.ts';

export type SubscriptionKind = 'channels' | 'patterns' | 'shardChannels';

/** Pub/sub subscriptions, by channel and by pattern. */
export class Channels {
  readonly #byChannel = new Map<string, Set<Session>>();
  readonly #byPattern = new Map<string, Set<Session>>();
  readonly #byShardChannel = new Map<string, Set<Session>>();

  add(kind: SubscriptionKind, name: string, session: Session): void {
    const listeners = this.#getSubscriptions(kind);
    session[kind].add(name);
    listeners.set(name, (listeners.get(name) ?? new Set()).add(session));
  }

  remove(kind: SubscriptionKind, name: string, session: Session): void {
    const listeners = this.#getSubscriptions(kind);
    session[kind].delete(name);
    listeners.get(name)?.delete(session);
    if (listeners.get(name)?.size === 0) listeners.delete(name);
  }

  /** Removes all subscriptions of a session. */
  removeAll(session: Session): void {
    for (const kind of ['channels', 'patterns', 'shardChannels'] as const)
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

  /** Returns the number of receivers. Patterns do not apply to shard channels. */
  publishToShard(channel: string, text: string): number {
    for (const session of this.#byShardChannel.get(channel) ?? [])
      session.queueReply({ push: ['smessage', channel, text] });
    return this.countSubscribers('shardChannels', channel);
  }

  /** Unsubscribes everyone from a channel whose slot has left this node. */
  closeShardChannel(channel: string): void {
    for (const session of [...(this.#byShardChannel.get(channel) ?? [])]) {
      this.remove('shardChannels', channel, session);
      session.queueReply({ push: ['sunsubscribe', channel, session.shardChannels.size] });
    }
  }

  names(kind: SubscriptionKind): readonly string[] {
    return [...this.#getSubscriptions(kind).keys()];
  }

  countSubscribers(kind: SubscriptionKind, channel: string): number {
    return this.#getSubscriptions(kind).get(channel)?.size ?? 0;
  }

  #getSubscriptions(kind: SubscriptionKind): Map<string, Set<Session>> {
    if (kind === 'shardChannels') return this.#byShardChannel;
    return kind === 'channels' ? this.#byChannel : this.#byPattern;
  }
}
