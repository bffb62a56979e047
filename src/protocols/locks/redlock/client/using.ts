import type { NodeEnv, Task } from '../../../../sim/engine/env.ts';
import type { Lock } from './lock.ts';
import type { LossSignal } from './loss-signal.ts';
import type { RedLock } from './redlock.ts';

/** The result of a routine that ran under a lock. */
export type UsingResult<T> =
  | {
      readonly ok: true;
      readonly value: T;
      /** True if the lock was lost before the routine finished. */ readonly lost: boolean;
    }
  | { readonly ok: false; readonly reason: 'lock not acquired' };

/**
 * Runs `routine` under the lock of `key` and always releases the lock afterwards, like `using` in
 * node-redlock. `signal` fires if an extension fails or the deadline passes. The routine must then
 * stop by itself, because it is not interrupted. `then` receives `ok: false` if the lock was not
 * acquired.
 */
export function using<T>(
  env: NodeEnv,
  service: RedLock,
  key: string,
  routine: (lock: Lock, signal: LossSignal) => Task<T>,
  then: (result: UsingResult<T>) => void,
): void {
  service.acquire(key, (lock) => {
    if (lock === null) then({ ok: false, reason: 'lock not acquired' });
    else env.spawn(run(service, lock, routine, then));
  });
}

function* run<T>(
  service: RedLock,
  lock: Lock,
  routine: (lock: Lock, signal: LossSignal) => Task<T>,
  then: (result: UsingResult<T>) => void,
): Task {
  let value: T;
  try {
    value = yield* routine(lock, lock.signal);
  } catch (error) {
    service.release(lock, () => undefined);
    throw error;
  }
  const lost = lock.signal.aborted;
  service.release(lock, () => {
    then({ ok: true, value, lost });
  });
}
