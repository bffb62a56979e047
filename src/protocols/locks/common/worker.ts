import type { CallResult, NodeEnv, NodeId, Task } from '../../../sim/index.ts';
import type { ConfigOf } from '../../kit/config/config-table.ts';
import type { OperationRequest, Outcome } from '../../kit/protocol.ts';
import type { ResourceRead, ResourceReply, ResourceWrite } from './resource-messages.ts';
import type { workerRows } from './rows.ts';

/** The default interval in µs at which an interruptible holder checks whether it must stop. */
export const DEFAULT_POLL_US = 10_000;

const POLLS_PER_PLANNED_HOLD = 25;

/** A lock that a worker holds. */
export interface HeldLock {
  readonly key: string;
  /** The unique id of this grant. */
  readonly grant: string;
  readonly token: number | null;
}

/** The client-side interface of a lock service. */
export interface LockService<Lock extends HeldLock> {
  /** Acquires an exclusive lock. `then` receives null if that fails. */
  acquire(key: string, then: (lock: Lock | null) => void): void;
  /** Acquires a read lock. Services without shared locks omit this method. */
  acquireShared?(key: string, then: (lock: Lock | null) => void): void;
  /** Returns whether the client may still assume that it holds the lock. */
  isHeld(lock: Lock): boolean;
  release(lock: Lock, then: () => void): void;
  /**
   * Acquires a read lock and releases the write lock `lock`. `then` receives null if the read lock
   * was not acquired; the write lock is released either way.
   */
  downgrade?(lock: Lock, then: (lock: Lock | null) => void): void;
  /**
   * Returns whether another client has requested revocation. The lock is valid until it is
   * released.
   */
  isRevocationRequested?(lock: Lock): boolean;
}

/** Replaces the configured hold of one operation. */
export interface PlannedHold {
  readonly request: OperationRequest;
  readonly durationUs: number;
  readonly onBegin?: (lock: HeldLock) => void;
  readonly onPoll: () => void;
  /** Called before the release. `isComplete` is false if the lock was lost or revoked. */
  readonly onEnd?: (lock: HeldLock, isComplete: boolean) => void;
}

export interface WorkerConfig extends ConfigOf<typeof workerRows> {
  /** Whether a `read` holds its lock for as long as an `increment`. */
  readonly holdReads?: boolean;
  /** Whether the worker acquires the lock again around the write, like a nested method call. */
  readonly reenter?: boolean;
  /** Whether a writer downgrades to a read lock before it releases. */
  readonly downgrade?: boolean;
  /**
   * Time in µs before a waiter asks the holder to release. Null or undefined disables revocation.
   */
  readonly revokeAfterUs?: number | null;
  /**
   * Interval in µs at which a holder checks whether it must stop. Defaults to
   * {@link DEFAULT_POLL_US}.
   */
  readonly lossCheckIntervalUs?: number | null;
}

/**
 * Runs the critical sections of a client. `increment` acquires the key's lock, reads the counter,
 * waits, writes the counter plus one with its token, and releases the lock. `read` skips the wait
 * and the write. If revocation is requested, the worker stops waiting and does not start the write.
 */
export class LockWorker<Lock extends HeldLock> {
  /** The key of the current operation and its lock, once acquired. Null between operations. */
  current: { readonly key: string; readonly lock: Lock | null } | null = null;
  plannedHold: PlannedHold | null = null;
  /** Called after the inner release of a reentrant lock that was still held before it. */
  onInnerRelease: ((lock: Lock, isHeld: boolean) => void) | null = null;
  readonly #env: NodeEnv;
  readonly #config: WorkerConfig;
  readonly #resource: NodeId;
  readonly #service: LockService<Lock>;

  constructor(env: NodeEnv, config: WorkerConfig, resource: NodeId, service: LockService<Lock>) {
    this.#env = env;
    this.#config = config;
    this.#resource = resource;
    this.#service = service;
  }

  perform(operation: OperationRequest, complete: (outcome: Outcome) => void): void {
    const key = operation.key ?? '';
    this.current = { key, lock: null };
    const begin = (lock: Lock | null): void => {
      this.current = lock === null ? null : { key, lock };
      if (lock === null) complete({ type: 'fail', error: 'lock not acquired' });
      else this.#env.spawn(this.#runAndRelease(operation, lock, complete));
    };
    if (operation.f === 'read' && this.#service.acquireShared !== undefined)
      this.#service.acquireShared(key, begin);
    else this.#service.acquire(key, begin);
  }

  *#runAndRelease(
    operation: OperationRequest,
    lock: Lock,
    complete: (outcome: Outcome) => void,
  ): Task {
    const outcome = yield* this.section(operation, lock);
    const end = (): void => {
      this.current = null;
      this.#env.mark('released', { key: lock.key });
      complete(outcome);
    };
    const wrote = operation.f === 'increment' && outcome.type === 'ok';
    if (wrote && this.#service.downgrade !== undefined && this.#canDowngrade(lock))
      this.#service.downgrade(lock, (read) => {
        if (read === null) end();
        else this.#env.spawn(this.#readAfterDowngrade(read, end));
      });
    else this.#service.release(lock, end);
  }

  #canDowngrade(lock: Lock): boolean {
    if (this.#config.downgrade !== true || this.#isRevocationRequested(lock)) return false;
    return this.#service.isHeld(lock);
  }

  /**
   * Rereads the counter under the downgraded lock, where the worker's write must still be visible.
   */
  *#readAfterDowngrade(lock: Lock, end: () => void): Task {
    const { key } = lock;
    this.current = { key, lock };
    if (this.#config.holdReads === true) yield* this.#hold(this.#getStopCondition(lock, null));
    const read = yield* this.#readCounter(lock);
    if (read.ok) this.#env.mark('reread', { key, value: read.message.value });
    this.#service.release(lock, end);
  }

  /** Runs the critical section. It ends early if `isLost` returns true. */
  *section(
    operation: OperationRequest,
    lock: Lock,
    isLost: (() => boolean) | null = null,
  ): Task<Outcome> {
    const read = yield* this.#readCounter(lock);
    if (this.plannedHold?.request === operation) yield* this.#holdAsPlanned(this.plannedHold, lock);
    else if (operation.f === 'increment' || this.#config.holdReads === true)
      yield* this.#hold(this.#getStopCondition(lock, isLost));
    if (isLost?.() === true) return { type: 'fail', error: 'lock lost' };
    if (!read.ok) return { type: 'fail', error: 'the resource did not answer' };
    if (read.message.status === 'stale') return { type: 'fail', error: 'stale token' };
    if (operation.f === 'read') return { type: 'ok', value: read.message.value };
    if (this.#isRevocationRequested(lock))
      return { type: 'fail', error: 'lock revoked before the write' };
    const next = read.message.value + 1;
    if (this.#config.reenter === true) return yield* this.#writeReentrant(lock, next);
    return yield* this.#write(lock, next);
  }

  #readCounter({ key, grant, token }: Lock): Task<CallResult<ResourceReply>> {
    const request: ResourceRead = { type: 'ResourceRead', key, token, grant };
    return this.#env.call(this.#resource, request, this.#config.resourceTimeoutUs);
  }

  /** Writes under a reentrant acquisition of the same lock, which completes synchronously. */
  *#writeReentrant(lock: Lock, value: number): Task<Outcome> {
    const taken: (Lock | null)[] = [];
    this.#service.acquire(lock.key, (again) => {
      taken.push(again);
    });
    const [again] = taken;
    if (again === undefined || again === null)
      return { type: 'fail', error: 'lock lost before the write' };
    const outcome = yield* this.#write(again, value);
    const wasHeld = this.#service.isHeld(lock);
    this.#service.release(again, () => undefined);
    if (wasHeld) this.onInnerRelease?.(lock, this.#service.isHeld(lock));
    return outcome;
  }

  *#write(lock: Lock, value: number): Task<Outcome> {
    const { check, gapUs, resourceTimeoutUs } = this.#config;
    if (check === 'before-write' && !this.#service.isHeld(lock))
      return { type: 'fail', error: 'lock lost before the write' };
    yield* this.#env.sleep(gapUs);
    const { key, grant, token } = lock;
    this.#env.mark('writing', { key, token });
    const request: ResourceWrite = { type: 'ResourceWrite', key, value, token, grant };
    const written = yield* this.#env.call<ResourceReply>(
      this.#resource,
      request,
      resourceTimeoutUs,
    );
    if (!written.ok) return { type: 'info', error: 'the resource did not answer' };
    if (written.message.status === 'stale') return { type: 'fail', error: 'stale token' };
    return { type: 'ok', value };
  }

  #isRevocationRequested(lock: Lock): boolean {
    return this.#service.isRevocationRequested?.(lock) === true;
  }

  /** Returns the condition that interrupts a holder, or null if it cannot be interrupted. */
  #getStopCondition(lock: Lock, isLost: (() => boolean) | null): (() => boolean) | null {
    if ((this.#config.revokeAfterUs ?? null) === null) return isLost;
    return () => isLost?.() === true || this.#isRevocationRequested(lock);
  }

  /** Sleeps for the duration of a critical section, and polls `mustStop` if it is set. */
  #hold(mustStop: (() => boolean) | null): Task {
    return mustStop === null ? this.#env.sleep(this.#holdUs()) : this.#holdUntil(mustStop);
  }

  *#holdAsPlanned({ durationUs, onBegin, onPoll, onEnd }: PlannedHold, lock: Lock): Task {
    const mustStop = this.#getStopCondition(lock, () => {
      onPoll();
      return !this.#service.isHeld(lock);
    })!;
    if (mustStop()) return;
    onBegin?.(lock);
    yield* this.#holdUntil(mustStop, durationUs, Math.ceil(durationUs / POLLS_PER_PLANNED_HOLD));
    onEnd?.(lock, !mustStop());
  }

  *#holdUntil(
    mustStop: () => boolean,
    durationUs = this.#holdUs(),
    pollUs = this.#config.lossCheckIntervalUs ?? DEFAULT_POLL_US,
  ): Task {
    let leftUs = durationUs;
    while (leftUs > pollUs) {
      yield* this.#env.sleep(pollUs);
      leftUs -= pollUs;
      if (mustStop()) return;
    }
    yield* this.#env.sleep(leftUs);
  }

  #holdUs(): number {
    const { holdUs, holdsUs } = this.#config;
    return holdsUs[this.#env.name] ?? this.#env.random('hold').between(holdUs[0], holdUs[1]);
  }
}
