import type { Simulation, ContextKey } from '../../sim/index.ts';

/** A service's process or worker thread, before any of its code has run. */
export interface ObservedProcess {
  /** The name of the node, such as `api` or `api1`. */
  readonly node: string;
  /** The value of `globalThis` in the process. */
  readonly globals: typeof globalThis;
  /** Returns the process's version of a built-in module, named without `node:`. */
  loadBuiltIn(name: string): unknown;
  hasEnded(): boolean;
}

/** The callbacks run inside the process, so their patches affect no other process. */
export interface ProcessObserver {
  /**
   * Called after a file has been evaluated. `replace` sets `module.exports`. An ES module passes its
   * namespace, which cannot be replaced.
   */
  onModule(file: string, exports: unknown, replace?: (exports: unknown) => void): void;
  /**
   * Sees an uncaught exception or unhandled rejection before the listeners of the process do.
   * Returns true to discard it, which keeps the process alive.
   */
  onUncaught(error: unknown): boolean;
}

type CreateObserver = (process: ObservedProcess) => ProcessObserver;

const OBSERVER_FACTORY: ContextKey<CreateObserver> = Symbol('observer factory');

/**
 * Observes every service process of a simulation, but not its clients. The simulation then uses no
 * process pool. Call it before the first event.
 */
export function observeProcesses(simulation: Simulation, create: CreateObserver): void {
  simulation.context.set(OBSERVER_FACTORY, create);
}

export function findObserverFactory(simulation: Simulation): CreateObserver | undefined {
  return simulation.context.get(OBSERVER_FACTORY);
}
