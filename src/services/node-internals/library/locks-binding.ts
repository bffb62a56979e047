// The binding behind `worker_threads.locks`. See https://w3c.github.io/web-locks/#algorithms.

import { types } from 'node:util';

import type { EventLoop, Scheduler } from './event-loop.ts';

interface LockInfo {
  readonly name: string;
  readonly mode: 'shared' | 'exclusive';
  readonly clientId: string;
}

interface LockRequest {
  readonly info: LockInfo;
  readonly loop: EventLoop;
  readonly schedule: Scheduler;
  /** Calls the request's callback, with null if the lock is not available. */
  readonly start: (info: LockInfo | null) => void;
  readonly reject: (error: Error) => void;
}

const STOLEN = 'LOCK_STOLEN';

/** The locks of one process. Its threads share them, and they end with it. */
export class LockTable {
  readonly held = new Set<LockRequest>();
  /** In the order of their requests. */
  pending: LockRequest[] = [];

  /** A request waits for conflicting holders, and for conflicting requests before it. */
  isGrantable(request: LockRequest): boolean {
    const { name, mode } = request.info;
    const position = this.pending.indexOf(request);
    const earlier = position < 0 ? this.pending : this.pending.slice(0, position);
    return ![...this.held, ...earlier].some(
      ({ info }) => info.name === name && (mode === 'exclusive' || info.mode === 'exclusive'),
    );
  }

  /** Grants what has become available. Threads other than `current` start in a later event. */
  grant(current: EventLoop | null): void {
    for (;;) {
      const request = this.pending.find((one) => this.isGrantable(one));
      if (request === undefined) return;
      this.pending.splice(this.pending.indexOf(request), 1);
      this.held.add(request);
      runIn(request, current, () => {
        request.start(request.info);
      });
    }
  }

  /** Forgets the locks and requests of threads that have ended. */
  dropExited(): void {
    for (const request of this.held) if (request.loop.hasExited) this.held.delete(request);
    this.pending = this.pending.filter(({ loop }) => !loop.hasExited);
    this.grant(null);
  }

  clear(): void {
    this.held.clear();
    this.pending = [];
  }
}

function runIn({ loop, schedule }: LockRequest, current: EventLoop | null, work: () => void): void {
  if (loop === current) work();
  else schedule('lock', work);
}

/** Creates the `locks` binding of one thread. */
export function createLocksBinding(table: LockTable, loop: EventLoop): object {
  const steal = (name: string): void => {
    for (const holder of table.held) {
      if (holder.info.name !== name) continue;
      table.held.delete(holder);
      runIn(holder, loop, () => {
        holder.reject(new Error(STOLEN));
      });
    }
  };
  const request = (
    name: string,
    clientId: string,
    mode: LockInfo['mode'],
    steals: boolean,
    ifAvailable: boolean,
    callback: (info: LockInfo | null) => unknown,
  ): Promise<unknown> => {
    const { promise, resolve, reject } = Promise.withResolvers();
    const release = (settle: (value: unknown) => void) => (value: unknown) => {
      if (table.held.delete(own)) table.grant(loop);
      settle(value);
    };
    const start = (info: LockInfo | null): void => {
      try {
        const result = callback(info);
        if (types.isPromise(result)) result.then(release(resolve), release(reject));
        else release(resolve)(result);
      } catch (error) {
        // Node.js 26.15 never releases the lock of a callback that throws synchronously.
        reject(error);
      }
    };
    const own: LockRequest = {
      info: { name, mode, clientId },
      loop,
      schedule: loop.createScheduler(),
      start,
      reject,
    };
    if (steals) {
      steal(name);
      table.pending.unshift(own);
    } else if (ifAvailable && !table.isGrantable(own)) start(null);
    else table.pending.push(own);
    table.grant(loop);
    return promise;
  };
  // As in Node.js, a thread sees only its own locks.
  const list = (requests: Iterable<LockRequest>): LockInfo[] =>
    [...requests].filter((one) => one.loop === loop).map(({ info }) => ({ ...info }));
  return {
    request,
    query: () => Promise.resolve({ held: list(table.held), pending: list(table.pending) }),
    LOCK_MODE_SHARED: 'shared',
    LOCK_MODE_EXCLUSIVE: 'exclusive',
    LOCK_STOLEN_ERROR: STOLEN,
  };
}
