import { aboutZnode } from './queue-rules.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { createViolation } from '../../kit/violations.ts';
import { formatMs } from '../common/index.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import type { ZookeeperConfig } from './config.ts';
import type { WatchEvent } from './messages.ts';

/** Checks when the leader expires sessions, and the order in which clients see state and events. */
export class SessionChecker {
  readonly #config: ZookeeperConfig;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  /**
   * For each leader, when it took over and its last contact with each session, on its own clock.
   */
  readonly #leading = new Map<NodeId, { sinceUs: number; readonly heardUs: Map<number, number> }>();
  /** The current session of each client. */
  readonly #currentSessions = new Map<NodeId, number>();

  constructor(config: ZookeeperConfig, nameOf: (id: NodeId) => string, report: ReportViolation) {
    this.#config = config;
    this.#nameOf = nameOf;
    this.#report = report;
  }

  // --- Events from leaders, timed on their monotonic clocks ---

  leads(leader: NodeId, nowUs: number): void {
    this.#leading.set(leader, { sinceUs: nowUs, heardUs: new Map() });
  }

  heard(leader: NodeId, session: number, nowUs: number): void {
    this.#leading.get(leader)?.heardUs.set(session, nowUs);
  }

  /** Checks a session that the leader is expiring. A paused leader may be late, but never early. */
  expiring(leader: NodeId, session: number, nowUs: number): void {
    const { sessionTimeoutUs } = this.#config;
    const silentUs = this.#silentUs(leader, session, nowUs);
    if (silentUs >= sessionTimeoutUs) return;
    this.#report(
      createViolation(
        'session-not-ended-early',
        [leader],
        fact`${this.#nameOf(leader)} expired a session after ${formatMs(silentUs)} without contact; its timeout is ${formatMs(sessionTimeoutUs)}.`,
        [fact`A session must last for its full timeout after its last contact with the leader.`],
      ),
    );
  }

  /** Checks that none of the sessions that remain after a leader's tick is overdue. */
  ticked(leader: NodeId, alive: Iterable<number>, nowUs: number): void {
    const { sessionTimeoutUs, tickUs } = this.#config;
    for (const session of alive) {
      const silentUs = this.#silentUs(leader, session, nowUs);
      if (silentUs <= sessionTimeoutUs + tickUs) continue;
      this.#report(
        createViolation(
          'session-ended-in-time',
          [leader],
          fact`${this.#nameOf(leader)} has not expired a session after ${formatMs(silentUs)} without contact; its timeout is ${formatMs(sessionTimeoutUs)}.`,
          [
            fact`Deadlines are rounded up to whole ticks, so a session may expire at most one tick late.`,
          ],
        ),
      );
    }
  }

  #silentUs(leader: NodeId, session: number, nowUs: number): number {
    const leadership = this.#leading.get(leader);
    if (leadership === undefined) return 0;
    return nowUs - Math.max(leadership.sinceUs, leadership.heardUs.get(session) ?? 0);
  }

  // --- Events from clients ---

  usesSession(client: NodeId, session: number): void {
    this.#currentSessions.set(client, session);
  }

  crashed(node: NodeId): void {
    this.#currentSessions.delete(node);
    this.#leading.delete(node);
  }

  /** Returns whether a client is still using the session. */
  isInUse(session: number): boolean {
    return [...this.#currentSessions.values()].includes(session);
  }

  clientSaw(client: NodeId, lastZxid: number, zxid: number): void {
    if (zxid >= lastZxid) return;
    this.#report(
      createViolation(
        'single-system-image',
        [client],
        fact`${this.#nameOf(client)} had seen zxid ${lastZxid} and then received a response from the older zxid ${zxid}.`,
        [fact`A server that is behind a client must reject it.`],
      ),
    );
  }

  /** Checks a watch event. `lastZxid` is the latest zxid that the client has seen in a response. */
  eventReceived(client: NodeId, { event, path, zxid }: WatchEvent, lastZxid: number): void {
    if (zxid > lastZxid) return;
    this.#report(
      createViolation(
        'event-before-state',
        [client],
        aboutZnode(
          path,
          fact`${this.#nameOf(client)} received ${event} for ${path} at zxid ${zxid} after a response had already shown zxid ${lastZxid}.`,
        ),
        [fact`A client must receive the watch event before it sees the changed state.`],
      ),
    );
  }
}
