import type { Message, NodeEnv, NodeId, Task } from '../../../../sim/index.ts';
import { beginOperation, LockWorker } from '../../common/index.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
  TableSize,
} from '../../../kit/protocol.ts';
import type { Published } from '../../../../redis/index.ts';
import type { RedlockConfig } from '../config.ts';
import type { Lock } from './lock.ts';
import type { RedlockMonitor } from '../monitor.ts';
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

export type RedLockClass = new (...args: ConstructorParameters<typeof RedLock>) => RedLock;

/**
 * A client that runs a {@link LockWorker} on RedLock. With `onLoss: abort` it works inside `using`
 * and stops when the lock is lost.
 */
export class RedlockClient implements ClientProgram {
  readonly #context: ClientContext<RedlockConfig, RedlockMonitor>;
  readonly worker: LockWorker<Lock>;
  readonly #service: RedLock;

  constructor(context: ClientContext<RedlockConfig, RedlockMonitor>, redlock: RedLockClass) {
    const { env, config, servers, monitor = null } = context;
    this.#context = context;
    this.#service = new redlock(env, config, monitor);
    this.worker = new LockWorker(env, config, servers.at(-1)!, this.#service);
  }

  get votesNeeded(): number {
    return this.#service.votesNeeded;
  }

  listTables(): TableSize[] {
    return this.#service.listTables();
  }

  onMessage(_from: NodeId, message: Message): void {
    if (message.type !== 'Published') return;
    this.#context.monitor?.notified(this.#context.env.id);
    this.#service.onPublished(message as Published);
  }

  perform(operation: OperationRequest, token: number): void {
    const complete = beginOperation(this.#context, operation, token);
    if (this.#context.config.onLoss === 'abort') this.#performUsing(operation, complete);
    else this.worker.perform(operation, complete);
  }

  #performUsing(operation: OperationRequest, complete: (outcome: Outcome) => void): void {
    const { env } = this.#context;
    const key = operation.key ?? '';
    this.worker.current = { key, lock: null };
    using(
      env,
      this.#service,
      key,
      (lock, signal) => {
        this.worker.current = { key, lock };
        return this.worker.section(operation, lock, () => {
          if (signal.aborted) this.#service.acknowledgeEnd(lock);
          return signal.aborted;
        });
      },
      (result) => {
        this.worker.current = null;
        complete(result.ok ? result.value : { type: 'fail', error: result.reason });
      },
    );
  }
}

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
