import { Script } from 'node:vm';

import { HostDate } from '../../../sim/host/index.ts';
import type { Replacements } from '../../../util/index.ts';

/**
 * The global object of the context in which service code and Node's library run. It differs from
 * this module's `globalThis` under a test runner such as Jest, so every global that a service
 * receives must come from here.
 */
export const serviceGlobal: typeof globalThis = new Script(
  'globalThis',
).runInThisContext() as typeof globalThis;

/** The real `Date` of that context. The guard or fake timers may have replaced this module's. */
export const ServiceDate: DateConstructor =
  serviceGlobal === globalThis ? HostDate : serviceGlobal.Date;

/** The classes whose instances the simulator creates for services. */
const BRIDGED_CLASSES = [
  ...['Object', 'Array', 'Function', 'Promise', 'Map', 'Set', 'RegExp', 'Date'],
  ...['Error', 'TypeError', 'RangeError', 'SyntaxError', 'AggregateError'],
  ...['ArrayBuffer', 'Uint8Array'],
];

/**
 * Under Jest, the simulator's arrays, promises and errors belong to the test's context. This makes
 * `instanceof` in a service accept them, until the replacements are undone.
 */
export function bridgeRealms(replacements: Replacements): void {
  if (serviceGlobal === globalThis) return;
  const { [Symbol.hasInstance]: isInstance } = Function.prototype;
  for (const name of BRIDGED_CLASSES) {
    const own = Reflect.get(globalThis, name) as object;
    const theirs = Reflect.get(serviceGlobal, name) as { readonly prototype: object };
    replacements.setValue(
      theirs,
      Symbol.hasInstance,
      function (this: typeof theirs, value: unknown) {
        // A subclass inherits this method, and must not accept the instances of its base.
        return (
          isInstance.call(this, value) ||
          (this.prototype === theirs.prototype && isInstance.call(own, value))
        );
      },
    );
  }
}
