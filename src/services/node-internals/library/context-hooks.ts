import { AsyncResource } from 'node:async_hooks';

import type { CallSites, TimerScope } from './binding-context.ts';

type Callback = (...args: unknown[]) => unknown;

/** Runs `work` in the async context in which the scope was created. */
export type Scope = <T>(work: () => T) => T;

export interface ContextHooks {
  /** The replacement for `internal/async_hooks`. */
  readonly module: object;
  /** Turns on context propagation, once the process uses `AsyncLocalStorage`. */
  readonly track: () => void;
  readonly scope: () => Scope;
}

/** How a timer was created, before its callback was bound to a context. */
interface TimerOrigin {
  readonly callback: unknown;
  readonly findSite: (() => string | null) | undefined;
}

const origins = new WeakMap<object, TimerOrigin>();

/** Returns undefined if contexts were not tracked when the timer was created. */
export function findTimerOrigin(timer: object): TimerOrigin | undefined {
  return origins.get(timer);
}

/** The properties in which Node.js timers store their callbacks. */
const CALLBACKS = ['_onTimeout', '_onImmediate'] as const;

/**
 * Replaces the async bookkeeping of Node.js. `AsyncLocalStorage` already follows promises and
 * ticks, and these hooks make it follow simulated timers and I/O too. They cost nothing until
 * `track` is called, or `getSites` returns a tracker.
 */
export function createContextHooks(getSites: () => CallSites | null): ContextHooks {
  let usesStorage = false;
  const isTracked = (): boolean => usesStorage || getSites() !== null;
  let lastId = 0;
  const newAsyncId = (): number => {
    lastId += 1;
    return lastId;
  };
  const noop = (): undefined => undefined;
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
    defaultTriggerAsyncIdScope: (_id: number, work: Callback, ...args: unknown[]) => work(...args),
    executionAsyncId: () => 0,
    initHooksExist: isTracked,
    enabledHooksExist: isTracked,
    destroyHooksExist: () => false,
    emitInit: (_id: number, _type: string, _trigger: number, resource: Record<string, unknown>) => {
      for (const name of CALLBACKS) {
        const callback = resource[name];
        if (typeof callback !== 'function') continue;
        const origin = origins.get(resource);
        const { resource: scope, findSite }: TimerScope = getSites()?.createTimerScope(
          origin?.callback ?? callback,
        ) ?? { resource: new AsyncResource('AsyncResource') };
        if (name === '_onTimeout' && origin === undefined)
          origins.set(resource, { callback, findSite });
        // `AsyncResource.bind` takes several times as long as the timer itself.
        resource[name] = function (this: unknown, ...args: unknown[]): unknown {
          return scope.runInAsyncScope(callback as Callback, this, ...args);
        };
      }
    },
    emitBefore: noop,
    emitAfter: noop,
    emitDestroy: noop,
  };
  return {
    module,
    track: () => {
      usesStorage = true;
    },
    scope: () => {
      if (!isTracked()) return (work) => work();
      const resource = new AsyncResource('AsyncResource');
      return (work) => resource.runInAsyncScope(work);
    },
  };
}
