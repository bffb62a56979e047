// Node.js keeps one list of async hooks per thread. A process must observe only its own work, and
// must leave nothing behind in that list.

import asyncHooks from 'node:async_hooks';
import { promiseHooks } from 'node:v8';

import { getOrCreate, mapValues } from '../../../util/index.ts';
import { copyBuiltIn } from '../built-ins/with-overrides.ts';

type Callback = (...args: never[]) => unknown;
type Callbacks = Readonly<Record<string, Callback | undefined>>;

/** Installs a hook in the thread, and returns the function that removes it. */
type Install = () => () => void;

/** Above every id of the host, so that an id which a program passes back is recognized. */
const FIRST_ASYNC_ID = 1e12;

/** The async hooks of one process. They are installed only while that process is active. */
export class ProcessHooks {
  readonly #isRunning: () => boolean;
  readonly #enabled = new Map<Install, (() => void) | null>();
  readonly #asyncIds = new Map<number, number>();

  constructor(isRunning: () => boolean) {
    this.#isRunning = isRunning;
  }

  /** The host's ids depend on what it has done before, so a process numbers those that it sees. */
  readonly toAsyncId = (hostId: number): number =>
    hostId <= 0 || hostId >= FIRST_ASYNC_ID
      ? hostId
      : getOrCreate(this.#asyncIds, hostId, () => FIRST_ASYNC_ID + this.#asyncIds.size);

  forgetAsyncIds(): void {
    this.#asyncIds.clear();
  }

  get isEmpty(): boolean {
    return this.#enabled.size === 0;
  }

  resume(): void {
    for (const install of this.#enabled.keys()) this.#enabled.set(install, install());
  }

  suspend(): void {
    for (const [install, remove] of this.#enabled) {
      remove?.();
      this.#enabled.set(install, null);
    }
  }

  createAsyncHooksModule(): object {
    const { toAsyncId } = this;
    const createHook = (callbacks: Callbacks & { readonly trackPromises?: boolean }): object => {
      // The host throws the error for an invalid argument.
      asyncHooks.createHook(callbacks);
      // `destroy` is left out, because garbage collection decides when it is called.
      const { init, before, after, promiseResolve, trackPromises } = callbacks;
      const withIds = (callback: Callback | undefined): Callback | undefined =>
        callback &&
        ((...args: unknown[]) =>
          Reflect.apply(
            callback,
            handle,
            args.map((one) => (typeof one === 'number' ? toAsyncId(one) : one)),
          ) as unknown);
      const hook = asyncHooks.createHook({
        ...this.#scope(mapValues({ init, before, after, promiseResolve }, withIds)),
        ...(trackPromises === undefined ? {} : { trackPromises }),
      });
      const install: Install = () => {
        hook.enable();
        return () => hook.disable();
      };
      const handle = {
        enable: (): object => {
          this.#enable(install);
          return handle;
        },
        disable: (): object => {
          this.#disable(install);
          return handle;
        },
      };
      return handle;
    };
    return copyBuiltIn('async_hooks', asyncHooks, {
      createHook,
      executionAsyncId: () => toAsyncId(asyncHooks.executionAsyncId()),
      triggerAsyncId: () => toAsyncId(asyncHooks.triggerAsyncId()),
    });
  }

  /** Creates `v8.promiseHooks`. */
  createPromiseHooks(): object {
    const createHook = (callbacks: Callbacks): (() => void) => {
      const install: Install = () => promiseHooks.createHook(this.#scope(callbacks)) as () => void;
      this.#enable(install);
      return () => {
        this.#disable(install);
      };
    };
    return {
      createHook,
      onInit: (init: Callback) => createHook({ init }),
      onBefore: (before: Callback) => createHook({ before }),
      onAfter: (after: Callback) => createHook({ after }),
      onSettled: (settled: Callback) => createHook({ settled }),
    };
  }

  #enable(install: Install): void {
    if (!this.#enabled.has(install)) this.#enabled.set(install, install());
  }

  #disable(install: Install): void {
    this.#enabled.get(install)?.();
    this.#enabled.delete(install);
  }

  #scope(callbacks: Callbacks): Callbacks {
    const scoped = Object.entries(callbacks).flatMap(([name, callback]) =>
      callback === undefined
        ? []
        : [[name, (...args: never[]) => this.#isRunning() && callback(...args)] as const],
    );
    return Object.fromEntries(scoped);
  }
}
