import { fact, type Fact } from '../../../checker/index.ts';
import { releaseChannel, turnChannel, type Published } from '../../../redis/index.ts';
import type { Message, NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { MessageObserver, MonitorContext } from '../../kit/protocol.ts';
import { aboutLock } from '../../kit/violation-subject.ts';
import { createViolation } from '../../kit/violations.ts';
import type { RedlockConfig } from './config.ts';

/** The latest attempt of a client. */
interface Attempt {
  readonly key: string;
  readonly channel: string;
  /** The first server whose notification has arrived since the attempt began. */
  notifiedBy: NodeId | null;
}

/** A command that has deleted a lock, and the subscribers that its server has yet to notify. */
interface Release {
  readonly node: NodeId;
  readonly command: readonly string[];
  readonly key: string;
  readonly channel: string;
  untold: NodeId[];
}

/**
 * Checks that a release leads to a notification, and a notification to an attempt. If either is
 * missing, the waiter still gets the lock, but only after the TTL.
 */
export class Wakeups implements MessageObserver {
  readonly #context: MonitorContext<RedlockConfig>;
  readonly #attempts = new Map<NodeId, Attempt>();
  /** Keyed by server, then by channel. */
  readonly #subscribers = new Map<NodeId, Map<string, Set<NodeId>>>();
  /** The head of each fair lock's queue, which alone is notified. */
  readonly #firstWaiters = new Map<string, string | undefined>();
  /** The replies that each server owes for a command. The copies of a message share their command. */
  readonly #unanswered = new Map<NodeId, Map<readonly string[], number>>();
  /** The releases whose replies have not been sent. */
  #releases: Release[] = [];

  constructor(context: MonitorContext<RedlockConfig>) {
    this.#context = context;
  }

  attemptBegins(client: NodeId, key: string, channel: string): void {
    this.#attempts.set(client, { key, channel, notifiedBy: null });
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    if (message.type !== 'Published') return;
    const attempt = this.#attempts.get(to);
    if (attempt?.channel === (message as Published).channel) attempt.notifiedBy ??= from;
  }

  /** Called when a client begins to wait for a notification, and when that wait times out. */
  checkNotNotified(client: NodeId, channel: string): void {
    const attempt = this.#attempts.get(client);
    if (attempt?.channel !== channel || attempt.notifiedBy === null) return;
    const { key, notifiedBy } = attempt;
    const { nameOf } = this.#context;
    this.#report(
      [client, notifiedBy],
      key,
      fact`${nameOf(client)} kept waiting for lock ${key}, although ${nameOf(notifiedBy)} had notified it of a release.`,
    );
  }

  /** A server forgets its subscribers when it restarts. */
  started(node: NodeId): void {
    this.#subscribers.delete(node);
    this.#unanswered.delete(node);
    this.#firstWaiters.clear();
    this.#releases = this.#releases.filter((release) => release.node !== node);
  }

  commandExecuted(node: NodeId, command: readonly string[], client: NodeId): void {
    const [name, channel] = command;
    this.#countUnanswered(node, command, 1);
    if (name === 'UNSUBSCRIBE') this.#subscribers.get(node)?.get(channel!)?.delete(client);
    if (name !== 'SUBSCRIBE') return;
    const channels = getOrCreate(this.#subscribers, node, () => new Map<string, Set<NodeId>>());
    getOrCreate(channels, channel!, () => new Set<NodeId>()).add(client);
  }

  queued(queue: string, [first]: readonly string[]): void {
    if (first === this.#firstWaiters.get(queue)) return;
    this.#firstWaiters.set(queue, first);
    // The release itself may find that the queue has expired.
    this.#releases = this.#releases.filter(({ key }) => `queue:${key}` !== queue);
  }

  released(node: NodeId, command: readonly string[], key: string): void {
    const { fair, failover } = this.#context.config;
    const first = this.#firstWaiters.get(`queue:${key}`);
    // A promoted replica has not reported its queues.
    if (fair && (first === undefined || failover)) return;
    const channel = fair ? turnChannel(first!) : releaseChannel(key);
    const untold = [...(this.#subscribers.get(node)?.get(channel) ?? [])];
    if (untold.length > 0) this.#releases.push({ node, command, key, channel, untold });
  }

  onSend(from: NodeId, to: NodeId, message: Message): void {
    if (message.type !== 'Published') return;
    for (const release of this.#releases)
      if (release.node === from && release.channel === (message as Published).channel)
        release.untold = release.untold.filter((client) => client !== to);
  }

  /** A server sends the notifications of a command no later than its reply. */
  replySent(node: NodeId, command: readonly string[]): void {
    if (this.#countUnanswered(node, command, -1) > 0) return;
    const index = this.#releases.findIndex((one) => one.node === node && one.command === command);
    if (index < 0) return;
    const { key, untold } = this.#releases.splice(index, 1)[0]!;
    const { nameOf } = this.#context;
    if (untold.length === 0) return;
    this.#report(
      [node, untold[0]!],
      key,
      fact`${nameOf(node)} released lock ${key} without notifying ${nameOf(untold[0]!)}, which had subscribed.`,
    );
  }

  #countUnanswered(node: NodeId, command: readonly string[], change: number): number {
    const counts = getOrCreate(this.#unanswered, node, () => new Map<readonly string[], number>());
    const count = (counts.get(command) ?? 0) + change;
    if (count > 0) counts.set(command, count);
    else counts.delete(command);
    return count;
  }

  #report(nodes: readonly NodeId[], key: string, message: Fact): void {
    this.#context.report(createViolation('no-lost-wakeup', nodes, aboutLock(key, message)));
  }
}
