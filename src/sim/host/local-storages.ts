import { executionAsyncResource } from 'node:async_hooks';

/** The private members of an AsyncLocalStorage that is built on async hooks, up to Node.js 22. */
interface HookedStorage {
  readonly enabled?: boolean;
  readonly kResourceStore: symbol;
  _enable(): void;
  disable(): void;
}

/**
 * Disables these `AsyncLocalStorage` instances, so that their values are not copied to every new
 * promise and timer. Pending work keeps its values. Returns a function that enables them again.
 */
export function suspendStorages(storages: readonly object[]): () => void {
  const enabled = (storages as readonly HookedStorage[]).filter(({ enabled }) => enabled === true);
  for (const storage of enabled) {
    storage.disable();
    // `enterWith` at the top of an event leaves its value on the host's long-lived resource.
    Reflect.deleteProperty(executionAsyncResource(), storage.kResourceStore);
  }
  return () => {
    for (const storage of enabled) storage._enable();
  };
}
