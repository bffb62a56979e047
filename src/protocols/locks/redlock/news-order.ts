import type { NodeId } from '../../../sim/engine/env.ts';
import { fact } from '../../../checker/verdict/fact.ts';
import { broken } from '../../kit/judge.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { isFairQuestion } from './fair-order.ts';
import { releaseChannel, turnChannel } from '../../../redis/index.ts';

/** Logical timestamps of one client's subscription to one channel, by node. */
interface Listening {
  readonly since: Map<NodeId, number>;
  /** The timestamp of the client's latest lock request on each node. */
  readonly asked: Map<NodeId, number>;
}

/**
 * Checks on the server side that a waiting client cannot miss a notification. A release between its
 * last attempt and its subscription would not be delivered.
 */
export class NewsOrder {
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /** Keyed by channel, then by client. */
  readonly #listening = new Map<string, Map<NodeId, Listening>>();
  #steps = 0;

  constructor(nameOf: (id: NodeId) => string, report: ReportViolation) {
    this.#nameOf = nameOf;
    this.#report = report;
  }

  /** Records that the client is about to subscribe or resubscribe. */
  subscribing(channel: string, client: NodeId): void {
    const clients = this.#listening.get(channel) ?? new Map<NodeId, Listening>();
    const asked = clients.get(client)?.asked ?? new Map<NodeId, number>();
    this.#listening.set(channel, clients.set(client, { since: new Map(), asked }));
  }

  /** Records that a server is executing a client's command. */
  carriedOut(node: NodeId, command: readonly string[], client: NodeId): void {
    this.#steps += 1;
    const [verb, word] = command;
    if (verb === 'SUBSCRIBE') {
      const since = this.#of(word!, client)?.since;
      // A delayed duplicate changes nothing.
      if (since?.has(node) === false) since.set(node, this.#steps);
    } else {
      const channel = channelOf(command);
      if (channel !== null) this.#of(channel, client)?.asked.set(node, this.#steps);
    }
  }

  /**
   * Checks a client that starts to wait after a majority rejected its attempt. A server that
   * accepted the subscription before it rejected the attempt will publish the release, and the two
   * majorities share at least one server.
   */
  waits(channel: string, client: NodeId): void {
    const { since, asked } = this.#of(channel, client)!;
    const listeners = [...since];
    if (listeners.some(([node, at]) => (asked.get(node) ?? 0) > at)) return;
    const nodes = listeners.map(([node]) => node);
    this.#report(
      broken(
        'no-missed-news',
        [client, ...nodes],
        fact`${this.#nameOf(client)} waits for a notification on ${channel}, but ${nodes.map((node) => this.#nameOf(node)).join(', ')} received its subscription after its last attempt.`,
        [
          fact`A release in between would not be delivered to it.`,
          fact`The client must retry once after subscribing.`,
        ],
      ),
    );
  }

  #of(channel: string, client: NodeId): Listening | undefined {
    return this.#listening.get(channel)?.get(client);
  }
}

/**
 * Returns the channel that announces the release for this lock request, or null for any other
 * command.
 */
function channelOf([, script, , key, , , fairValue]: readonly string[]): string | null {
  if (script === 'try-acquire') return releaseChannel(key!);
  return isFairQuestion(script) ? turnChannel(fairValue!) : null;
}
