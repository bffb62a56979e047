import type { Outcome } from '../../../protocols/index.ts';
import { fact, type Fact } from '../../../util/index.ts';
import { TIMED_OUT, type AdapterNode } from '../adapter-node.ts';
import { FencedCounters } from './fenced-counters.ts';
import type { Hold } from './hold.ts';
import { parseHold, type LockClient, type ParsedHold } from './lock-functions.ts';
import type { LockMonitor } from './lock-monitor.ts';

/** The `state` of a client's node during an operation. */
export interface Contender {
  readonly key: string;
  role: 'waiter' | 'holder' | 'former holder';
}

export type LockNode = AdapterNode<LockMonitor>;

/** The time after which a client stops waiting for an acquisition or a release. */
export const WAIT_TIMEOUTS = 6;
export const MAX_HOLD_TIMEOUTS = 3;
export const POLLS_PER_TIMEOUT = 20;
export const LONG_HOLD_POLLS = MAX_HOLD_TIMEOUTS * POLLS_PER_TIMEOUT;

/** A client's process. */
export interface LockProcess {
  readonly node: LockNode;
  readonly client: LockClient;
  /** The calls of `withLock` that have not ended, including those that the suite has given up. */
  readonly callers: Set<Attempt>;
}

export interface AttemptPlan {
  readonly key: string;
  readonly isRead: boolean;
  /** The length of the work. */
  readonly polls: number;
  /** Whether it must succeed, because the faults have ended. */
  readonly isFinal: boolean;
}

/** One call of `withLock`. */
export class Attempt implements Contender {
  readonly key: string;
  role: Contender['role'] = 'waiter';
  /** Whether the client has stopped waiting for the lock. */
  hasTimedOut = false;
  /** Called when the work begins, and when it has ended. */
  onRole: (() => void) | null = null;
  readonly #process: LockProcess;
  readonly #node: LockNode;
  readonly #plan: AttemptPlan;
  #tokenAtRequest = -1;
  #requestUs = 0;
  /** When the last other caller for its key in its process returned. */
  #rivalEndUs = 0;
  #section: Promise<Outcome> | null = null;
  #hasReturned = false;
  /** The client has given up, or `withLock` has thrown. */
  #isAbandoned = false;

  constructor(process: LockProcess, plan: AttemptPlan) {
    this.key = plan.key;
    this.#process = process;
    this.#node = process.node;
    this.#plan = plan;
  }

  async run(): Promise<Outcome> {
    const node = this.#node;
    // Without one release that succeeds, a lock that only ever expires would pass.
    const needsRelease = this.#plan.isFinal && (node.monitor?.healUs ?? 0) > 0;
    const waitMs = WAIT_TIMEOUTS * node.timeoutMs;
    const call = this.#call();
    const error = await node.within(waitMs, call);
    if (this.#section === null) {
      this.#isAbandoned = true;
      this.hasTimedOut = error === TIMED_OUT;
      return { type: 'fail', error: error === TIMED_OUT ? 'withLock() is still waiting' : error };
    }
    const outcome = await this.#section;
    const end = error === TIMED_OUT ? await node.within(waitMs, call) : error;
    if (!needsRelease || this.#hasReturned || outcome.type !== 'ok') return outcome;
    return { type: 'info', error: end === TIMED_OUT ? 'withLock() hangs after work()' : end };
  }

  /** Returns the operation's error in case `work` was not called. */
  async #call(): Promise<string> {
    const { node, client, callers } = this.#process;
    this.#tokenAtRequest = FencedCounters.of(node).getHighestToken(this.key);
    this.#requestUs = node.monitor?.nowUs() ?? 0;
    callers.add(this);
    this.#show();
    try {
      await client.withLock(this.key, (hold) => this.#work(hold));
    } catch (error) {
      this.#isAbandoned = true;
      return `withLock() threw: ${node.logError('withLock', error)}`;
    } finally {
      callers.delete(this);
      for (const rival of this.#listRivals()) rival.#rivalEndUs = node.monitor?.nowUs() ?? 0;
    }
    this.#hasReturned = true;
    return 'withLock() returned without calling work()';
  }

  #listRivals(): Attempt[] {
    return [...this.#process.callers].filter((one) => one !== this && one.key === this.key);
  }

  /** A node has one state, and faults aim at holders. */
  #show(): void {
    this.#node.state = [...this.#process.callers].find(({ role }) => role === 'holder') ?? this;
  }

  async #work(hold: unknown = {}): Promise<void> {
    this.#requireAwaited();
    if (this.#isAbandoned) return;
    if (this.#section !== null)
      this.#node.reject(
        'withLock() called work() twice',
        'Call it at most once: the suite retries',
      );
    await (this.#section = this.#runSection(parseHold(this.#node, hold)));
  }

  #requireAwaited(): void {
    if (this.#hasReturned)
      this.#node.reject(
        'withLock() returned before work() had finished',
        'Return a promise that acquires the lock, awaits work() and then releases the lock',
      );
  }

  async #runSection({ isHeld, token }: ParsedHold): Promise<Outcome> {
    const { key } = this;
    const node = this.#node;
    const { env, monitor } = node;
    const isBelieved = (): boolean => !this.#isAbandoned && (isHeld?.() ?? true);
    if (!isBelieved()) return { type: 'fail', error: 'isHeld() was false when work() began' };
    const requestUs = this.#requestUs;
    const hold: Hold = {
      id: node.createId(),
      client: env.id,
      key,
      token,
      hasIsHeld: isHeld !== null,
      requestUs,
      startUs: monitor?.nowUs() ?? 0,
      leases: (monitor?.leases.list(env.id, requestUs) ?? []).filter(
        ({ startUs, end }) => startUs >= requestUs && end === null,
      ),
    };
    this.#setRole('holder');
    monitor?.onAcquire(hold, this.#tokenAtRequest);
    env.mark('acquired', { key, token, isLong: this.#plan.polls === LONG_HOLD_POLLS });
    const outcome = await this.#useCounter(hold, isBelieved);
    this.#setRole('former holder');
    monitor?.onRelease(hold, outcome.type === 'ok');
    env.mark(outcome.type === 'ok' ? 'released' : 'lost', { key });
    return outcome;
  }

  #setRole(role: Contender['role']): void {
    this.role = role;
    this.#show();
    this.onRole?.();
  }

  /** The last check and the write are one step, so a truthful `isHeld` is safe under any pause. */
  async #useCounter(hold: Hold, isBelieved: () => boolean): Promise<Outcome> {
    const node = this.#node;
    const { polls, isRead } = this.#plan;
    const lose = (error: string, sign: Fact): Outcome => {
      node.monitor?.renewal.onLoss(hold, sign);
      return { type: 'fail', error };
    };
    const counters = FencedCounters.of(node);
    const value = counters.read(hold);
    if (value === null) return { type: 'fail', error: 'stale token' };
    for (let poll = 0; poll < polls; poll += 1) {
      await node.sleep(node.timeoutMs / POLLS_PER_TIMEOUT);
      if (this.#listRivals().length === 0)
        node.monitor?.renewal.onPoll(hold, Math.max(hold.startUs, this.#rivalEndUs));
      if (!isBelieved())
        return lose(
          'lock lost',
          this.#isAbandoned ? fact`withLock() threw.` : fact`isHeld() returned false.`,
        );
      this.#requireAwaited();
      node.monitor?.onBelief(hold);
    }
    if (isRead) return { type: 'ok', value };
    return counters.write(hold, value + 1)
      ? { type: 'ok', value: value + 1 }
      : lose('stale token', fact`Another holder had used a higher token.`);
  }
}
