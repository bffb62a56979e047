import type { NodeId } from '../sim/engine/env.ts';
import { notModelled, wrongArity } from './errors.ts';
import type { Reply } from './reply.ts';

/**
 * Tracks the subscribers of each channel, in memory only: a restart forgets them, and messages
 * published before they resubscribe are lost. Each node counts as one connection. A crashed
 * subscriber stays in the list, like a half-open connection. Only one channel per command is
 * modelled.
 */
export class Subscriptions {
  readonly #listeners = new Map<string, Set<NodeId>>();

  /** Handles SUBSCRIBE and UNSUBSCRIBE. Returns undefined for any other command. */
  execute(command: readonly string[], client: NodeId): Reply | undefined {
    const commandName = command[0] ?? '';
    // Fast path: every command passes through here, and most names are short.
    if (commandName.length < 'subscribe'.length) return undefined;
    const name = commandName.toLowerCase();
    if (name !== 'subscribe' && name !== 'unsubscribe') return undefined;
    const [, channel, ...more] = command;
    if (channel === undefined)
      return name === 'subscribe' ? wrongArity(name) : notModelled('UNSUBSCRIBE from all channels');
    if (more.length > 0) return notModelled(`${name.toUpperCase()} with more than one channel`);
    if (name === 'subscribe') this.#add(channel, client);
    else this.#remove(channel, client);
    return [name, channel, this.#countChannels(client)];
  }

  getSubscribers(channel: string): readonly NodeId[] {
    return [...(this.#listeners.get(channel) ?? [])];
  }

  #add(channel: string, client: NodeId): void {
    const listeners = this.#listeners.get(channel) ?? new Set();
    this.#listeners.set(channel, listeners.add(client));
  }

  #remove(channel: string, client: NodeId): void {
    const listeners = this.#listeners.get(channel);
    listeners?.delete(client);
    if (listeners?.size === 0) this.#listeners.delete(channel);
  }

  #countChannels(client: NodeId): number {
    return [...this.#listeners.values()].filter((listeners) => listeners.has(client)).length;
  }
}
