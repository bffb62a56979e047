import { turnChannel } from '../messages.ts';
import { luaNumber } from './lua-numbers.ts';
import type { Call, Script } from './scripts.ts';

/**
 * Server-side scripts of a fair lock, modelled on Redisson's `RedissonFairLock`. A list holds the
 * waiters, and a sorted set holds the time at which each may be dropped, spaced `waitTime` apart.
 * The keys are the lock, the queue and the timeouts. This is an independent implementation, with
 * three differences:
 *
 * - It uses the server's time (`TIME`) unless the caller sends its own, as Redisson always does.
 * - It recomputes the timeouts whenever the holder or the head of the queue changes. Redisson
 *   subtracts `waitTime` from each (redisson/redisson#2100) and does not update them when the lock
 *   is extended (#3004).
 * - It identifies a waiter by a unique value and not by its thread, so the lock is not reentrant.
 *
 * A waiter that keeps polling is never dropped. The head's timeout is at least `waitTime` after the
 * lock became free or after its predecessor's timeout, and any poll in that interval acquires the
 * lock.
 */
export const fairScripts: Readonly<Record<string, Script>> = {
  /**
   * Acquires the lock (returns 0) or joins the queue (returns the 1-based position). Args: value,
   * ttl ms, wait ms, optional time ms.
   */
  'fair-acquire': acquire,
  /** Like `fair-acquire`, but returns the position and the lock's remaining TTL in ms. */
  'fair-try-acquire': (call, keys, args) => [acquire(call, keys, args), call('PTTL', keys[0]!)],
  /**
   * Releases the lock or leaves the queue. Returns 1 if the value held the lock or was queued,
   * otherwise 0. Args: value, wait ms, optional time ms.
   */
  'fair-release': release,
  /** Like `fair-release`, and also notifies the first waiter if the lock is free. */
  'fair-release-and-tell': (call, keys, args) => {
    const released = release(call, keys, args);
    const [lock, list] = keys;
    const first = call('LINDEX', list!, '0');
    if (released === 1 && first !== null && call('EXISTS', lock!) === 0)
      call('PUBLISH', turnChannel(first as string), 'free');
    return released;
  },
  /**
   * Renews the TTL and returns 1 if the value holds the lock, otherwise returns 0. Args: value, ttl
   * ms, wait ms, optional time ms.
   */
  'fair-extend': (call, keys, [value, ttlMs, waitMs, timeMs]) => {
    const [lock] = keys;
    if (call('GET', lock!) !== value) return 0;
    call('PEXPIRE', lock!, ttlMs!);
    openWaitQueue(call, keys, waitMs, timeMs).chain(0);
    return 1;
  },
};

function acquire(
  call: Call,
  keys: readonly string[],
  [value, ttlMs, waitMs, timeMs]: readonly string[],
): number {
  const queue = openWaitQueue(call, keys, waitMs, timeMs);
  queue.dropStale();
  const [lock] = keys;
  const holder = call('GET', lock!);
  const waiters = queue.waiters();
  // The holder itself may be retrying after a lost response.
  const isTurn = holder === null && (waiters.length === 0 || waiters[0] === value);
  if (holder === value || isTurn) {
    call('SET', lock!, value!, 'PX', ttlMs!);
    queue.remove(value!);
    queue.chain(0);
    return 0;
  }
  return 1 + queue.join(value!);
}

function release(
  call: Call,
  keys: readonly string[],
  [value, waitMs, timeMs]: readonly string[],
): number {
  const queue = openWaitQueue(call, keys, waitMs, timeMs);
  const [lock] = keys;
  if (call('GET', lock!) === value) {
    call('DEL', lock!);
    queue.chain(0);
    return 1;
  }
  const index = queue.waiters().indexOf(value!);
  if (index < 0) return 0;
  queue.remove(value!);
  queue.chain(index);
  return 1;
}

/** Returns the operations on a lock's wait queue, valid for one script execution. */
function openWaitQueue(
  call: Call,
  [lock, list, timeouts]: readonly string[],
  waitText: string | undefined,
  timeText: string | undefined,
) {
  const nowMs = luaNumber(timeText) ?? serverMs(call);
  // A wait time that is not a number becomes NaN, which ZADD rejects.
  const waitMs = luaNumber(waitText) ?? NaN;
  const waiters = (): readonly string[] => call('LRANGE', list!, '0', '-1') as readonly string[];
  const timeoutMs = (waiter: string): number => Number(call('ZSCORE', timeouts!, waiter));
  const remove = (waiter: string): void => {
    call('LREM', list!, '0', waiter);
    call('ZREM', timeouts!, waiter);
  };
  /**
   * Returns the latest time at which the lock becomes free. The first waiter's `waitMs` starts
   * then.
   */
  const freeMs = (): number => nowMs + Math.max(0, call('PTTL', lock!) as number);
  /** Recomputes the timeouts starting at position `from`, spaced `waitMs` apart. */
  const chain = (from: number): void => {
    const all = waiters();
    let beforeMs = from === 0 ? freeMs() : timeoutMs(all[from - 1]!);
    const pairs = all.slice(from).flatMap((waiter) => {
      beforeMs += waitMs;
      return [String(beforeMs), waiter];
    });
    if (pairs.length > 0) call('ZADD', timeouts!, ...pairs);
  };
  return {
    waiters,
    remove,
    chain,
    /**
     * Drops waiters from the head while their timeout has passed. A live waiter would have polled
     * by then.
     */
    dropStale(): void {
      for (let first = waiters()[0]; first !== undefined; first = waiters()[0]) {
        if (timeoutMs(first) > nowMs) return;
        remove(first);
      }
    },
    /** Returns the waiter's 0-based position, appending it to the queue if it is new. */
    join(waiter: string): number {
      const position = waiters().indexOf(waiter);
      if (position >= 0) return position;
      const last = call('RPUSH', list!, waiter) as number;
      chain(last - 1);
      return last - 1;
    },
  };
}

function serverMs(call: Call): number {
  const [seconds, micros] = call('TIME') as readonly [string, string];
  return Number(seconds) * 1_000 + Math.floor(Number(micros) / 1_000);
}
