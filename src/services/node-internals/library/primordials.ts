// The primordials are the copies of built-in functions that the Node.js library uses, so that
// programs cannot patch them. Those that read time or randomness must not be the host's.

import { createMissingFunction } from './missing-parts.ts';

type Values = Readonly<Record<string, unknown>>;
type Method = (...args: unknown[]) => unknown;

/** A process's own sources of time and randomness. */
export interface AmbientSources {
  readonly Date: DateConstructor;
  readonly random: () => number;
}

function requireWeakKey(value: unknown, message: string): void {
  if (Object(value) !== value && typeof value !== 'symbol') throw new TypeError(message);
}

/** Replaces `WeakRef`. Observable garbage collection would make runs nondeterministic. */
export class StrongRef<T> {
  readonly #value: T;

  constructor(value: T) {
    requireWeakKey(value, 'Invalid WeakRef: invalid target');
    this.#value = value;
  }

  deref(): T {
    return this.#value;
  }
}

/** Replaces `FinalizationRegistry`. Finalizers never run, because nothing is collected. */
export class NoopRegistry {
  readonly #tokens = new WeakSet();

  constructor(cleanup: unknown) {
    if (typeof cleanup !== 'function')
      throw new TypeError('FinalizationRegistry: cleanup must be callable');
  }

  register(target: unknown, _heldValue: unknown, token?: WeakKey): void {
    requireWeakKey(target, 'FinalizationRegistry.prototype.register: invalid target');
    if (token !== undefined) this.#tokens.add(token);
  }

  unregister(token: WeakKey): boolean {
    requireWeakKey(token, 'Invalid unregisterToken');
    return this.#tokens.delete(token);
  }
}

for (const [type, name] of [
  [StrongRef, 'WeakRef'],
  [NoopRegistry, 'FinalizationRegistry'],
] as const) {
  Object.defineProperty(type, 'name', { value: name });
  Object.defineProperty(type.prototype, Symbol.toStringTag, { value: name, configurable: true });
}

/** The primordials that only the library of a process has, if any does. */
const AMBIENT = /^(?:Date(?:Now|Parse)?|MathRandom|Atomics(?:Wait|WaitAsync|Notify))$/;
const WEAK_METHOD = /^(?:WeakRef|FinalizationRegistry)Prototype\w/;

/** Returns a replacement for each of these primordials that would reach the host. */
export function replaceHostPrimordials(primordials: object): Values {
  const missing = Object.getOwnPropertyNames(primordials)
    .filter((name) => AMBIENT.test(name) || WEAK_METHOD.test(name))
    .map((name): [string, unknown] => [name, createMissingFunction(`primordials.${name}`)]);
  const dates = Reflect.get(primordials, 'DatePrototype') as object;
  // During a run, the methods of the host's class follow the time zone of the active process.
  const local = Object.getOwnPropertyNames(dates)
    .filter(isLocalMethod)
    .map((name): [string, unknown] => [
      `DatePrototype${name[0]!.toUpperCase()}${name.slice(1)}`,
      (date: Date, ...args: unknown[]) =>
        Reflect.apply(Reflect.get(dates, name) as Method, date, args),
    ]);
  return {
    ...Object.fromEntries([...missing, ...local]),
    WeakRef: StrongRef,
    SafeWeakRef: StrongRef,
    FinalizationRegistry: NoopRegistry,
    SafeFinalizationRegistry: NoopRegistry,
  };
}

function isLocalMethod(name: string): boolean {
  return !/UTC|GMT|ISO|JSON|^(?:constructor|valueOf|[gs]etTime)$/.test(name);
}

/** Returns the primordials that read the clock and the seed of one process. */
export function createAmbientPrimordials({ Date, random }: AmbientSources): Values {
  return {
    Date,
    DateNow: Reflect.get(Date, 'now'),
    DateParse: (text: string) => Date.parse(text),
    MathRandom: random,
  };
}
