import { aboutLock } from '../../kit/violation-subject.ts';
import { formatMs, type Exemption } from '../../kit/exemption.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact, type FactOrText } from '../../../checker/index.ts';
import { inline, type Fact, cite, getOrCreate } from '../../../util/index.ts';
import { createViolation, withBrokenAssumption } from '../../kit/violations.ts';
import type { ArrivedWrite, HeldLockSpan, LockTimeline } from '../../kit/lock-timeline.ts';
import type { ReportViolation } from '../../kit/protocol.ts';
import { LockUsage } from './lock-usage.ts';
import type { ResourceRead, ResourceWrite } from './resource-messages.ts';

/** A lock that a client has acquired. From then on, the client believes that it holds the lock. */
export interface Grant {
  /** A unique id: the lock's random value, or the contender's znode or key. */
  readonly id: string;
  readonly key: string;
  readonly client: NodeId;
  /** The fencing token, or null if the lock issues none. */
  readonly token: number | null;
  /** Whether the service has kept the client's previous grant, so that its token is still valid. */
  readonly resumes?: boolean;
  /** Whether other shared grants may be held at the same time. Defaults to false. */
  readonly shared?: boolean;
  /**
   * For a downgrade, the id of the write grant that this read grant continues. The client may hold
   * both at once.
   */
  readonly continues?: string | undefined;
}

/** Returns whether `held` and `grant` must not be held at the same time. */
export function excludes(held: Grant, grant: Grant): boolean {
  return held.id !== grant.continues && !(held.shared === true && grant.shared === true);
}

/** Each method returns the measurement that explains one violation, or null. */
export interface LockAssumptions {
  /** The client of `grant` believes in it now, although the service has ended it. */
  explainBelief?(grant: Grant): Exemption | null;
  /** `grant` has an unused token that is lower than that of the earlier grant `highest`. */
  explainTokenOrder?(grant: Grant, highest: Grant): Exemption | null;
}

interface TrackedGrant extends Grant {
  readonly shared: boolean;
  readonly order: number;
  readonly sinceUs: number;
  readonly span: HeldLockSpan;
  /** The resource's write count when this holder first read, or null if it has not read. */
  readWrites: number | null;
}

interface KeyState {
  /** The grants that clients believe they hold, in grant order. */
  readonly believers: TrackedGrant[];
  /** The grants that have read, in ascending order of `readWrites`. */
  readonly readers: TrackedGrant[];
  grants: number;
  lastToken: number;
  readonly grantsByToken: Map<number, TrackedGrant>;
  /** The writes that the resource has applied, apart from those that it lost in a crash. */
  readonly applied: { readonly writer: TrackedGrant; readonly value: number }[];
  value: number;
}

/** The lock metrics of a run. Times are true virtual µs. */
export interface LockMetrics {
  /**
   * The longest time that a client believed it held a lock after the service had ended the grant.
   */
  overrunUs: number;
}

/**
 * Checks, in true time and for any lock service, which clients believe that they hold a lock and
 * which writes the protected resource applies. The protocol supplies the service's view of a grant.
 */
export class LockChecker {
  readonly metrics: LockMetrics = { overrunUs: 0 };
  readonly usage: LockUsage;
  readonly #nowUs: () => number;
  readonly #nameOf: (id: NodeId) => string;
  readonly #report: ReportViolation;
  readonly #checksBelief: boolean;
  readonly #getGrantEndUs: (grant: Grant) => number | null;
  readonly #assumptions: LockAssumptions;
  readonly #keys = new Map<string, KeyState>();
  readonly #grants = new Map<string, TrackedGrant>();
  readonly #holds: HeldLockSpan[] = [];
  readonly #writes: ArrivedWrite[] = [];

  /**
   * `getGrantEndUs` returns when the service ended a grant (true virtual µs), or null if it is
   * valid.
   */
  constructor(
    nowUs: () => number,
    nameOf: (id: NodeId) => string,
    report: ReportViolation,
    checkBelief: boolean,
    supportEndUs: (grant: Grant) => number | null,
    assumptions: LockAssumptions = {},
  ) {
    this.usage = new LockUsage(nowUs);
    this.#nowUs = nowUs;
    this.#nameOf = nameOf;
    this.#report = report;
    this.#checksBelief = checkBelief;
    this.#getGrantEndUs = supportEndUs;
    this.#assumptions = assumptions;
  }

  /**
   * Records that a client has acquired a lock. `isValid` is false if the service ended the grant
   * before the client received it; its token may then be smaller than that of the next holder.
   */
  granted(grant: Grant, isValid = true): void {
    const state = this.#key(grant.key);
    state.grants += 1;
    const sinceUs = this.#nowUs();
    const { id, client, key, token, shared = false, continues } = grant;
    const span = {
      client,
      key,
      token,
      shared,
      fromUs: sinceUs,
      beliefEndUs: null,
      grantEndUs: null,
    };
    const tracked: TrackedGrant = {
      id,
      key,
      client,
      token,
      shared,
      continues,
      order: state.grants,
      sinceUs,
      span,
      readWrites: null,
    };
    this.#holds.push(span);
    if (this.#checksBelief)
      for (const other of state.believers)
        if (excludes(other, grant)) this.#reportTwoBelievers(other, tracked);
    if (token !== null) {
      const isResumed = grant.resumes === true && token === state.lastToken;
      if (isValid && token <= state.lastToken && !isResumed) this.#reportToken(grant, token, state);
      state.lastToken = Math.max(state.lastToken, token);
      state.grantsByToken.set(token, tracked);
    }
    const index = findBeliever(state.believers, id);
    state.believers[index < 0 ? state.believers.length : index] = tracked;
    this.#grants.set(grant.id, tracked);
    this.usage.granted(client, key, new Set(state.believers.map((one) => one.client)).size);
  }

  #reportTwoBelievers(other: TrackedGrant, tracked: TrackedGrant): void {
    const violation = createViolation(
      'mutual-exclusion-belief',
      [other.client, tracked.client],
      aboutLock(
        tracked.key,
        fact`${this.#name(tracked)} acquired lock ${tracked.key} while ${this.#name(other)} still believed it held the lock.`,
      ),
      [
        fact`${this.#name(other)} acquired it at ${citeTime(other.sinceUs, other.client)} and has not learned that it lost it.`,
        fact`${this.#name(tracked)} acquired it at ${citeTime(tracked.sinceUs, tracked.client)}.`,
      ],
    );
    const cause = this.#explainBelief(other) ?? this.#explainBelief(tracked);
    this.#report(withBrokenAssumption(cause, violation));
  }

  #explainBelief(grant: Grant): Exemption | null {
    return this.#assumptions.explainBelief?.(grant) ?? null;
  }

  /** Nothing excuses a token that is issued twice. */
  #reportToken(grant: Grant, token: number, { lastToken, grantsByToken }: KeyState): void {
    const highest = grantsByToken.get(lastToken);
    const message = fact`lock ${grant.key} was granted with fencing token ${token} after token ${lastToken}.`;
    const violation = createViolation(
      'token-monotone',
      [grant.client],
      aboutLock(
        grant.key,
        highest === undefined
          ? message
          : cite(message, { node: highest.client, atUs: highest.sinceUs }),
      ),
      [
        token === lastToken
          ? fact`The resource cannot tell two holders of one token apart, and accepts the writes of both.`
          : fact`A resource that has seen token ${lastToken} will reject ${this.#name(grant)}.`,
      ],
    );
    const isReordered = highest !== undefined && !grantsByToken.has(token);
    const cause = isReordered ? this.#assumptions.explainTokenOrder?.(grant, highest) : null;
    this.#report(withBrokenAssumption(cause ?? null, violation));
  }

  /**
   * Records that the client released the lock, reached its local deadline or learned of the loss.
   */
  beliefEnded(id: string): void {
    const tracked = this.#grants.get(id);
    if (tracked === undefined) return;
    const { believers } = this.#key(tracked.key);
    const index = findBeliever(believers, id);
    if (index < 0) return;
    believers.splice(index, 1);
    tracked.span.beliefEndUs = this.#nowUs();
    this.#checkBelief(tracked);
    tracked.span.grantEndUs ??= this.#nowUs();
  }

  /** Revokes {@link beliefEnded}: the client still claims its lock after the grant `nextId`. */
  beliefContinued(id: string, nextId: string): void {
    const tracked = this.#grants.get(id)!;
    tracked.span.beliefEndUs = null;
    tracked.span.grantEndUs = null;
    this.#key(tracked.key).believers.unshift(tracked);
    this.#reportTwoBelievers(tracked, this.#grants.get(nextId)!);
  }

  /** Ends the beliefs of a crashed client. */
  crashed(client: NodeId): void {
    this.usage.operationEnded(client);
    for (const tracked of this.#believers())
      if (tracked.client === client) this.beliefEnded(tracked.id);
  }

  /** Checks the beliefs that remain at the end of the run. */
  ended(): void {
    for (const tracked of this.#believers()) this.#checkBelief(tracked);
  }

  #checkBelief(tracked: TrackedGrant): void {
    const supportEndUs = this.#getGrantEndUs(tracked);
    tracked.span.grantEndUs = supportEndUs;
    if (supportEndUs === null) {
      this.#checkDowngrade(tracked);
      return;
    }
    const overrunUs = this.#nowUs() - Math.max(supportEndUs, tracked.sinceUs);
    this.metrics.overrunUs = Math.max(this.metrics.overrunUs, overrunUs);
    if (overrunUs > 0 && this.#checksBelief)
      this.#report(
        withBrokenAssumption(
          this.#explainBelief(tracked),
          createViolation(
            'belief-within-grant',
            [tracked.client],
            aboutLock(
              tracked.key,
              fact`${this.#name(tracked)} believed it held lock ${tracked.key} for ${formatMs(overrunUs)} after the service had ended the grant.`,
            ),
            [
              fact`It acquired the lock at ${citeTime(tracked.sinceUs, tracked.client)}.`,
              fact`The service ended the grant at ${citeTime(supportEndUs)}.`,
              ...(tracked.span.beliefEndUs === null
                ? [fact`The client still believed it held the lock when the run ended.`]
                : []),
            ],
          ),
        ),
      );
  }

  /**
   * Checks that no later writer got in while a client downgraded from a write lock to a read lock.
   */
  #checkDowngrade(tracked: TrackedGrant): void {
    if (tracked.continues === undefined) return;
    const from = this.#grants.get(tracked.continues);
    const lastWriter = this.#key(tracked.key).applied.at(-1)?.writer ?? null;
    if (from === undefined || lastWriter === null || lastWriter.order <= from.order) return;
    this.#report(
      createViolation(
        'downgrade-keeps-the-write',
        [tracked.client, lastWriter.client],
        aboutLock(
          tracked.key,
          fact`${this.#name(tracked)} wrote ${tracked.key} and downgraded to a read lock, but ${this.#name(lastWriter)} wrote it in between.`,
        ),
        [
          fact`${this.#name(tracked)} acquired the write lock at ${citeTime(from.sinceUs, from.client)} and the read lock at ${citeTime(tracked.sinceUs, tracked.client)}.`,
          fact`${this.#name(lastWriter)} acquired the write lock at ${citeTime(lastWriter.sinceUs, lastWriter.client)}.`,
        ],
      ),
    );
  }

  /** Returns the grants that clients currently believe they hold. */
  #believers(): readonly TrackedGrant[] {
    return [...this.#keys.values()].flatMap(({ believers }) => believers);
  }

  get timeline(): LockTimeline {
    return { holds: this.#holds, writes: this.#writes };
  }

  /** A write that was not synced is gone after a power loss, and its retry is not a second one. */
  resourceRecovered(values: ReadonlyMap<string, { readonly value: number }>): void {
    for (const [key, state] of this.#keys) {
      state.value = values.get(key)?.value ?? 0;
      while ((state.applied.at(-1)?.value ?? 0) > state.value) state.applied.pop();
      const { readers, applied } = state;
      for (let i = readers.length - 1; i >= 0 && readers[i]!.readWrites! > applied.length; i -= 1)
        readers[i]!.readWrites = applied.length;
    }
  }

  resourceRead(key: string, id: string): void {
    const tracked = this.#grants.get(id);
    if (tracked?.readWrites !== null) return;
    const { readers, applied } = this.#key(key);
    tracked.readWrites = applied.length;
    readers.push(tracked);
  }

  /** Checks that a request rejected as stale did not come from the newest holder. */
  resourceRejected({ type, key, token, grant }: ResourceRead | ResourceWrite): void {
    const tracked = this.#grants.get(grant);
    if (tracked === undefined) return;
    if (type === 'ResourceWrite')
      this.#writes.push({ client: tracked.client, key, atUs: this.#nowUs(), outcome: 'refused' });
    if (token === null || token < this.#key(key).lastToken) return;
    this.#report(
      createViolation(
        'newest-token-accepted',
        [tracked.client],
        aboutLock(
          key,
          fact`the resource rejected ${this.#name(tracked)}'s token ${token} for ${key}, although no higher token was ever issued.`,
        ),
        [fact`Fencing must reject only older holders, never the newest.`],
      ),
    );
  }

  /**
   * Checks that no other client wrote during the writer's critical section and no update was lost.
   */
  resourceApplied({ key, value, token, grant }: ResourceWrite): void {
    const state = this.#key(key);
    const tracked = this.#grants.get(grant);
    if (tracked === undefined) return;
    const lastWriter = state.applied.at(-1)?.writer ?? null;
    const foreign = tracked.readWrites !== null && state.applied.length > tracked.readWrites;
    const harmful = lastWriter !== null && (foreign || isOlder(tracked, lastWriter));
    const outcome = harmful ? 'harmful' : 'applied';
    this.#writes.push({
      client: tracked.client,
      key,
      atUs: this.#nowUs(),
      outcome,
      value,
      replaced: state.value,
    });
    if (harmful)
      this.#report(
        createViolation(
          'mutual-exclusion-effect',
          [tracked.client, lastWriter.client],
          aboutLock(
            key,
            fact`the resource applied ${this.#name(tracked)}'s write to ${key} after ${this.#name(lastWriter)} had written it during ${this.#name(tracked)}'s critical section.`,
          ),
          [
            fact`${this.#name(tracked)} acquired the lock at ${citeTime(tracked.sinceUs, tracked.client)}${formatToken(token)}.`,
            fact`${this.#name(lastWriter)} acquired it at ${citeTime(lastWriter.sinceUs, lastWriter.client)}${formatToken(lastWriter.token)}.`,
          ],
        ),
      );
    if (value !== state.value + 1)
      this.#report(
        createViolation(
          'no-lost-update',
          [tracked.client],
          aboutLock(
            key,
            fact`${this.#name(tracked)} overwrote ${key} = ${state.value} with ${value}, so an acknowledged increment was lost.`,
          ),
          [fact`It had read ${value - 1} under the lock.`],
        ),
      );
    state.value = value;
    state.applied.push({ writer: tracked, value });
  }

  #key(key: string): KeyState {
    return getOrCreate(this.#keys, key, () => ({
      believers: [],
      readers: [],
      grants: 0,
      lastToken: -1,
      grantsByToken: new Map(),
      applied: [],
      value: 0,
    }));
  }

  #name({ client }: Grant): string {
    return this.#nameOf(client);
  }
}

/** Concurrent holders may learn of their grants in either order, so a higher token is never older. */
function isOlder(grant: TrackedGrant, other: TrackedGrant): boolean {
  return grant.order < other.order && (grant.token ?? 0) <= (other.token ?? 0);
}

function findBeliever(believers: readonly TrackedGrant[], id: string): number {
  return believers.findIndex((tracked) => tracked.id === id);
}

function formatToken(token: number | null): FactOrText {
  return token === null ? '' : fact` with token ${token}`;
}

/** Formats the time of an event that a violation mentions. */
export function citeTime(atUs: number, node?: NodeId): Fact {
  return cite(inline(formatMs(atUs)), { atUs, ...(node !== undefined && { node }) });
}
