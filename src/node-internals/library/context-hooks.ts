import { AsyncResource } from 'node:async_hooks';

type Callback = (...given: unknown[]) => unknown;

/** Runs work in the context in which the scope was made. */
export type Scope = <T>(work: () => T) => T;

export interface ContextHooks {
  /** In place of Node's `internal/async_hooks`. */
  readonly module: object;
  /** `AsyncLocalStorage` is used from now on. */
  readonly track: () => void;
  readonly scope: () => Scope;
}

/** Where Node's timers keep what is to be called. */
const CALLBACKS = ['_onTimeout', '_onImmediate'] as const;

/**
 * In place of Node's own book-keeping of asynchronous work. What `AsyncLocalStorage` keeps follows promises and ticks by itself; from
 * the first use of it on, timers and what comes from outside carry it, too. Who does not use it does not pay.
 */
export function contextHooks(): ContextHooks {
  let isTracked = false;
  let lastId = 0;
  const newAsyncId = (): number => {
    lastId += 1;
    return lastId;
  };
  const nothing = (): undefined => undefined;
  const symbols = {
    async_id_symbol: Symbol('asyncId'),
    trigger_async_id_symbol: Symbol('triggerId'),
    async_local_storage_context_symbol: Symbol('storageContext'),
    owner_symbol: Symbol('owner'),
  };
  const module = {
    newAsyncId,
    symbols,
    getOrSetAsyncId: (object: Record<symbol, number>) =>
      (object[symbols.async_id_symbol] ??= newAsyncId()),
    getDefaultTriggerAsyncId: () => 0,
    defaultTriggerAsyncIdScope: (_id: number, work: Callback, ...given: unknown[]) =>
      work(...given),
    executionAsyncId: () => 0,
    initHooksExist: () => isTracked,
    enabledHooksExist: () => isTracked,
    destroyHooksExist: () => false,
    emitInit: (_id: number, _type: string, _trigger: number, resource: Record<string, unknown>) => {
      for (const name of CALLBACKS) {
        const callback = resource[name];
        if (typeof callback === 'function')
          resource[name] = AsyncResource.bind(callback as Callback, 'AsyncResource');
      }
    },
    emitBefore: nothing,
    emitAfter: nothing,
    emitDestroy: nothing,
  };
  return {
    module,
    track: () => {
      isTracked = true;
    },
    scope: () => {
      if (!isTracked) return (work) => work();
      const resource = new AsyncResource('AsyncResource');
      return (work) => resource.runInAsyncScope(work);
    },
  };
}
