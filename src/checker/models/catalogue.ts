import { findModelEntry } from '../model-table.ts';
import { counter, queue, set, setByElement, stack } from './containers.ts';
import { appendStore, multiRegister } from './kv-store.ts';
import { lock, mutex } from './locks.ts';
import { log } from './log.ts';
import type { Model } from './model.ts';
import { casRegisterDefinition, plainStoreDefinition, registerDefinition } from './register.ts';

/** The built-in data types that a history can be checked against. */
export const MODELS: readonly Model[] = [
  registerDefinition,
  casRegisterDefinition,
  plainStoreDefinition,
  multiRegister,
  counter,
  set,
  queue,
  stack,
  mutex,
  lock,
  log,
];

/**
 * Finds a built-in data type by its name or an alias. For `kv`, `selectVariant` may replace the
 * result with {@link appendStore}.
 */
export function findModel(name: string): Model | undefined {
  const known = findModelEntry(name)?.name;
  return MODELS.find((model) => model.name === known);
}

/** Selects the variant of a model that supports all operations of the history. */
export function selectVariant(model: Model, functions: readonly string[]): Model {
  if (model === plainStoreDefinition && functions.some((f) => f === 'append' || f === 'add'))
    return appendStore;
  if (model === set && !functions.includes('read') && !functions.includes('get'))
    return setByElement;
  return model;
}
