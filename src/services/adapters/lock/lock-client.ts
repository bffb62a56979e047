import type { Outcome } from '../../../protocols/index.ts';
import { IncarnationEnv, RandomStream } from '../../../sim/index.ts';
import { describeValue, isMapping } from '../../../util/index.ts';
import { TIMED_OUT, type AdapterNode } from '../adapter-node.ts';
import type { AdapterOperation, Perform } from '../contract.ts';
import { FencedCounters } from './fenced-counters.ts';
import type { Hold, LockMonitor } from './lock-monitor.ts';

/** The guarantees that a library gives for a lock that it has acquired. */
export interface LockHold {
  /** Returns false once the client can no longer be sure that it holds the lock. */
  readonly isHeld?: () => boolean;
  /** The fencing token: an integer, or its decimal digits. */
  readonly token?: number | bigint | string;
}

/** The result of `client` in the contract `lock`. */
export interface LockClient {
  /**
   * Acquires the lock `key`, or wins that election, then awaits `work` and releases it. If it does
   * not get the lock, it throws or returns without calling `work`.
   */
  withLock(key: string, work: (hold?: LockHold) => Promise<void>): Promise<unknown>;
}

/** The `state` of a client's node during an operation. */
export interface Contender {
  readonly key: string;
  role: 'waiter' | 'holder' | 'former holder';
}

type LockNode = AdapterNode<LockMonitor>;

/** The time after which a client stops waiting for an acquisition or a release. */
export const WAIT_TIMEOUTS = 6;
export const MAX_HOLD_TIMEOUTS = 3;
export const POLLS_PER_TIMEOUT = 20;
const LONG_HOLD_POLLS = MAX_HOLD_TIMEOUTS * POLLS_PER_TIMEOUT;
/** The lengths of holds. Most are brief, one ends near the first expiry, and one needs renewals. */
const HOLD_POLLS = [1, 1, 2, 6, POLLS_PER_TIMEOUT - 1, LONG_HOLD_POLLS];
const CALL_WORK = 'Call `await work({ isHeld, token })`, in which both members are optional';

/** Starts a client that reads or increments a counter under the adapter's lock. */
export async function startLockClient(node: LockNode, renews: boolean): Promise<Perform> {
  if (!renews)
    node.note(
      'Renewal is not checked. If a holder keeps its lock beyond `timeout`, set `adapter.renews`.',
    );
  if (await node.hasExport('server'))
    node.reject(
      'it exports `server`, but only the services run',
      'Move a lock server to `services`, or set `adapter.servers` for an election among peers',
    );
  const client = await node.start<LockClient>('client', {}, ['withLock']);
  return async (operation) => {
    const pollUs = (1_000 * node.timeoutMs) / POLLS_PER_TIMEOUT;
    const { stated, made } = operation.choices!;
    const polls =
      stated?.holdUs === undefined
        ? choosePolls(node, operation, renews)
        : Math.min(LONG_HOLD_POLLS, Math.max(1, Math.round(stated.holdUs / pollUs)));
    made.holdUs = Math.round(polls * pollUs);
    const outcome = await new Attempt(node, operation, polls).run(client);
    node.state = undefined;
    // Final reads have no think time. If they retried in step, they could split a quorum forever.
    if (outcome.type === 'fail')
      await node.sleep((getRandomAtTime(node, 'retry').between(1, 20) * node.timeoutMs) / 100);
    return outcome;
  };
}

/** A final increment must succeed, so it is only as long as the library promises to hold a lock. */
function choosePolls(node: LockNode, operation: AdapterOperation, renews: boolean): number {
  if (operation.final !== undefined) return renews ? LONG_HOLD_POLLS : 1;
  return operation.f === 'read' ? 1 : getRandomAtTime(node, 'hold').pick(HOLD_POLLS);
}

/** The draws depend on the time, so that shrinking can remove an operation without changing others. */
function getRandomAtTime({ env, timeoutMs }: LockNode, purpose: string): RandomStream {
  const { streams, elapsedUs } = IncarnationEnv.hostOf(env).simulation;
  const period = Math.floor(elapsedUs / 1_000 / (timeoutMs / 4));
  return new RandomStream(streams.seed, `lock/${purpose}/${env.name}/${period}`);
}

/** One call of `withLock`. */
class Attempt implements Contender {
  readonly key: string;
  role: Contender['role'] = 'waiter';
  readonly #node: LockNode;
  readonly #isRead: boolean;
  readonly #needsRenewal: boolean;
  /** Without one release that succeeds, a lock that only ever expires would pass. */
  readonly #needsRelease: boolean;
  readonly #polls: number;
  readonly #tokenAtRequest: number;
  #section: Promise<Outcome> | null = null;
  #hasReturned = false;
  /** The client has given up, or `withLock` has thrown. */
  #isAbandoned = false;

  constructor(node: LockNode, { f, key, final }: AdapterOperation, polls: number) {
    this.#needsRenewal = final !== undefined && polls === LONG_HOLD_POLLS;
    this.#needsRelease = final !== undefined && (node.monitor?.healUs ?? 0) > 0;
    this.key = key ?? '';
    this.#node = node;
    this.#isRead = f === 'read';
    this.#polls = polls;
    this.#tokenAtRequest = FencedCounters.of(node).getHighestToken(this.key);
    node.state = this;
  }

  async run(client: LockClient): Promise<Outcome> {
    const node = this.#node;
    const waitMs = WAIT_TIMEOUTS * node.timeoutMs;
    const call = this.#call(client);
    const error = await node.within(waitMs, call);
    if (this.#section === null) {
      this.#isAbandoned = true;
      return { type: 'fail', error: error === TIMED_OUT ? 'withLock() is still waiting' : error };
    }
    const outcome = await this.#section;
    const end = error === TIMED_OUT ? await node.within(waitMs, call) : error;
    if (!this.#needsRelease || this.#hasReturned || outcome.type !== 'ok') return outcome;
    return { type: 'info', error: end === TIMED_OUT ? 'withLock() hangs after work()' : end };
  }

  /** Returns the operation's error in case `work` was not called. */
  async #call(client: LockClient): Promise<string> {
    try {
      await client.withLock(this.key, (hold) => this.#work(hold));
    } catch (error) {
      this.#isAbandoned = true;
      return `withLock() threw: ${this.#node.logError('withLock', error)}`;
    }
    this.#hasReturned = true;
    return 'withLock() returned without calling work()';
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
    const hold = { id: node.createId(), client: env.id, key, token, hasIsHeld: isHeld !== null };
    if (this.#needsRenewal && isHeld === null)
      node.note(
        'Without `isHeld`, a lost lock shows only if a rival takes it, so `adapter.renews` checks less.',
      );
    this.role = 'holder';
    monitor?.onAcquire(hold, this.#tokenAtRequest);
    env.mark('acquired', { key, token, isLong: this.#polls === LONG_HOLD_POLLS });
    const outcome = await this.#useCounter(hold, isBelieved);
    this.role = 'former holder';
    monitor?.onRelease(hold, outcome.type === 'ok');
    env.mark(outcome.type === 'ok' ? 'released' : 'lost', { key });
    return outcome;
  }

  /** The last check and the write are one step, so a truthful `isHeld` is safe under any pause. */
  async #useCounter(hold: Hold, isBelieved: () => boolean): Promise<Outcome> {
    const node = this.#node;
    const counters = FencedCounters.of(node);
    const value = counters.read(hold);
    if (value === null) return { type: 'fail', error: 'stale token' };
    for (let poll = 0; poll < this.#polls; poll += 1) {
      await node.sleep(node.timeoutMs / POLLS_PER_TIMEOUT);
      if (!isBelieved())
        return {
          type: 'fail',
          error: this.#needsRenewal ? 'the lock was not renewed' : 'lock lost',
        };
      this.#requireAwaited();
      node.monitor?.onBelief(hold);
    }
    if (this.#isRead) return { type: 'ok', value };
    return counters.write(hold, value + 1)
      ? { type: 'ok', value: value + 1 }
      : { type: 'fail', error: 'stale token' };
  }
}

interface ParsedHold {
  readonly isHeld: (() => boolean) | null;
  readonly token: number | null;
}

function parseHold(node: LockNode, hold: unknown): ParsedHold {
  // A library's own argument, such as an AbortSignal, would silently claim the lock forever.
  if (!isMapping(hold) || hold.constructor.name !== 'Object')
    node.reject(`work() got ${describeValue(hold)} instead of a plain object`, CALL_WORK);
  const unknown = Object.keys(hold).find((name) => name !== 'isHeld' && name !== 'token');
  if (unknown !== undefined) node.reject(`work() got the unknown member \`${unknown}\``, CALL_WORK);
  const { isHeld, token } = hold;
  if ('isHeld' in hold && typeof isHeld !== 'function')
    node.reject(
      `work() got ${describeValue(isHeld)} as \`isHeld\``,
      'Pass a function, such as `() => Date.now() < expiry`',
    );
  if ('token' in hold && !(/^\d+$/.test(String(token)) && Number.isSafeInteger(Number(token))))
    node.reject(
      `work() got ${describeValue(token)} as \`token\``,
      'Pass an integer from 0 to 2^53 - 1 that increases with each grant, or leave it out',
    );
  return {
    isHeld: 'isHeld' in hold ? () => callPredicate(node, 'isHeld', isHeld as () => unknown) : null,
    token: 'token' in hold ? Number(token) : null,
  };
}

/** Calls the adapter's function `name`, which must return a boolean. */
export function callPredicate(node: AdapterNode, name: string, predicate: () => unknown): boolean {
  const fix = 'Return true or false synchronously, from what the process already knows';
  let result: unknown;
  try {
    result = predicate();
  } catch (error) {
    if (node.hasEnded) throw error;
    node.reject(`${name}() threw ${String(error)}`, fix);
  }
  return typeof result === 'boolean'
    ? result
    : node.reject(`${name}() returned ${describeValue(result)}`, fix);
}
