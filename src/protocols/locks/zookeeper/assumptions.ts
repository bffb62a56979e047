import type { NodeEnv, NodeId } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { formatMs, type Grant } from '../common/index.ts';
import type { ZookeeperConfig } from './config.ts';

type Clock = Pick<NodeEnv, 'id' | 'monotonicUs'>;

/** A leader notices the loss of its quorum within this many election timeouts, a follower sooner. */
const MAX_SILENT_TIMEOUTS = 2;

/** Each time is on the monotonic clock of the node that it belongs to. */
interface SessionRecord {
  /** When each leader last received a sign of life. */
  readonly receivedUs: Map<NodeId, number>;
  expiry: { readonly leader: NodeId; readonly silentUs: number } | null;
  /** False if the latest request was accepted by a server that should have stopped serving. */
  isServedProperly: boolean;
  /** The client, and until when the responses that it received let it trust the session. */
  trust: { readonly client: Clock; readonly untilUs: number } | null;
}

/**
 * A holder assumes that a response means that the leader has just heard of its session. That fails
 * if the news for the leader is lost, or the response is late. This class tells that case from one in
 * which the leader, the server or the client overran its own timeout.
 */
export class SessionAssumptions {
  readonly #config: ZookeeperConfig;
  readonly #nameOf: (id: NodeId) => string;
  readonly #sessions = new Map<number, SessionRecord>();
  /** The session whose end deleted each grant's znode. */
  readonly #endedBy = new Map<string, number>();
  /** When each server last heard from its leader or, as the leader, from a follower. */
  readonly #contactUs = new Map<NodeId, number>();

  constructor(config: ZookeeperConfig, nameOf: (id: NodeId) => string) {
    this.#config = config;
    this.#nameOf = nameOf;
  }

  peerHeard(server: Clock): void {
    this.#contactUs.set(server.id, server.monotonicUs());
  }

  /** After a pause, a server may handle requests before its overdue election timer. */
  resumed(server: NodeId): void {
    this.#contactUs.delete(server);
  }

  served(server: Clock, session: number, leader: NodeId | null): void {
    const nowUs = server.monotonicUs();
    const silentUs = nowUs - (this.#contactUs.get(server.id) ?? nowUs);
    this.#getSession(session).isServedProperly =
      leader !== null && silentUs <= MAX_SILENT_TIMEOUTS * this.#config.raft.electionTimeoutMaxUs;
  }

  leaderReceived(leader: Clock, session: number): void {
    this.#getSession(session).receivedUs.set(leader.id, leader.monotonicUs());
  }

  expiring(leader: Clock, session: number): void {
    const record = this.#getSession(session);
    const silentUs = leader.monotonicUs() - (record.receivedUs.get(leader.id) ?? 0);
    record.expiry = { leader: leader.id, silentUs };
  }

  /** A client disconnects after two thirds of the timeout without a message (ClientCnxn). */
  clientHeard(client: Clock, session: number, requestSentUs: number): void {
    const { sessionTimeoutUs, onSuspended } = this.#config;
    const disconnectUs = client.monotonicUs() + (2 * sessionTimeoutUs) / 3;
    const deadlineUs = onSuspended === 'assume-lost' ? 0 : requestSentUs + sessionTimeoutUs;
    // A drifting clock can skip the microsecond at which a timer is due.
    this.#getSession(session).trust = { client, untilUs: Math.max(disconnectUs, deadlineUs) + 1 };
  }

  grantEnded(grantId: string, session: number): void {
    this.#endedBy.set(grantId, session);
  }

  explainBelief({ id, client }: Grant): string | null {
    const session = this.#endedBy.get(id);
    if (session === undefined) return null;
    const { expiry, isServedProperly, trust } = this.#getSession(session);
    const { sessionTimeoutUs } = this.#config;
    if (expiry === null || expiry.silentUs < sessionTimeoutUs || !isServedProperly) return null;
    if (trust === null || trust.client.monotonicUs() > trust.untilUs) return null;
    return `${this.#nameOf(client)} still received responses, but no request of its session reached the leader ${this.#nameOf(expiry.leader)} for ${formatMs(expiry.silentUs)}, and sessionTimeout is ${formatMs(sessionTimeoutUs)}`;
  }

  #getSession(session: number): SessionRecord {
    return getOrCreate(this.#sessions, session, () => ({
      receivedUs: new Map(),
      expiry: null,
      isServedProperly: true,
      trust: null,
    }));
  }
}
