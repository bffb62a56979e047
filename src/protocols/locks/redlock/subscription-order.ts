import { aboutLock } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { createViolation } from '../../kit/violations.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { isFairRequest } from './fair-order.ts';
import { releaseChannel, turnChannel } from '../../../redis/index.ts';

/** Logical timestamps of one client's subscription to one channel, by node. */
interface SubscriptionTimes {
  readonly since: Map<NodeId, number>;
  /** The timestamp of the client's latest lock request on each node. */
  readonly requested: Map<NodeId, number>;
}

/**
 * Checks on the server side that a waiting client cannot miss a notification. A release between its
 * last attempt and its subscription would not be delivered.
 */
export class SubscriptionOrder {
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /** Keyed by channel, then by client. */
  readonly #listening = new Map<string, Map<NodeId, SubscriptionTimes>>();
  /** The lock whose releases each channel announces. */
  readonly #keys = new Map<string, string>();
  #steps = 0;

  constructor(nameOf: (id: NodeId) => string, report: ReportViolation) {
    this.#nameOf = nameOf;
    this.#report = report;
  }

  /** Records that the client is about to subscribe or resubscribe. */
  subscribing(channel: string, client: NodeId): void {
    const clients = this.#listening.get(channel) ?? new Map<NodeId, SubscriptionTimes>();
    const requested = clients.get(client)?.requested ?? new Map<NodeId, number>();
    this.#listening.set(channel, clients.set(client, { since: new Map(), requested }));
  }

  /** Records that a server is executing a client's command. */
  commandExecuted(node: NodeId, command: readonly string[], client: NodeId): void {
    this.#steps += 1;
    const [name, argument] = command;
    if (name === 'SUBSCRIBE') {
      const since = this.#find(argument!, client)?.since;
      // A delayed duplicate changes nothing.
      if (since?.has(node) === false) since.set(node, this.#steps);
    } else {
      const channel = getReleaseChannel(command);
      if (channel === null) return;
      this.#keys.set(channel, command[3]!);
      this.#find(channel, client)?.requested.set(node, this.#steps);
    }
  }

  /**
   * Checks a client that starts to wait after a majority rejected its attempt. A server that
   * accepted the subscription before it rejected the attempt will publish the release, and the two
   * majorities share at least one server.
   */
  waits(channel: string, client: NodeId): void {
    const { since, requested } = this.#find(channel, client)!;
    const listeners = [...since];
    if (listeners.some(([node, at]) => (requested.get(node) ?? 0) > at)) return;
    const nodes = listeners.map(([node]) => node);
    const key = this.#keys.get(channel);
    const message = fact`${this.#nameOf(client)} waits for a notification on ${channel}, but ${nodes.map((node) => this.#nameOf(node)).join(', ')} received its subscription after its last attempt.`;
    this.#report(
      createViolation(
        'no-missed-news',
        [client, ...nodes],
        key === undefined ? message : aboutLock(key, message),
        [
          fact`A release in between would not be delivered to it.`,
          fact`The client must retry once after subscribing.`,
        ],
      ),
    );
  }

  #find(channel: string, client: NodeId): SubscriptionTimes | undefined {
    return this.#listening.get(channel)?.get(client);
  }
}

/**
 * Returns the channel that announces the release for this lock request, or null for any other
 * command.
 */
function getReleaseChannel([, script, , key, , , fairValue]: readonly string[]): string | null {
  if (script === 'try-acquire') return releaseChannel(key!);
  return isFairRequest(script) ? turnChannel(fairValue!) : null;
}
