import { serviceGlobal } from '../isolation/service-global.ts';
import { SHARED_GLOBALS } from '../isolation/shared-globals.ts';
import { SHARED_OBJECTS } from '../isolation/shared-objects.ts';
import { isUnlistedGlobal, readUnlistedGlobal } from '../members/shared-members.ts';

type Values = Record<PropertyKey, unknown>;

/** The operations that can show whether an object has its properties yet. */
const TRAPS = [
  'defineProperty',
  'deleteProperty',
  'get',
  'getOwnPropertyDescriptor',
  'has',
  'ownKeys',
  'preventExtensions',
  'set',
] as const;

const ADDITIONS: object = new Proxy(
  {},
  {
    has: (plain, key) => key in plain || findAddition(key) !== undefined || isUnlistedGlobal(key),
    get: (plain, key, receiver) =>
      isUnlistedGlobal(key)
        ? readUnlistedGlobal(key)
        : ((findAddition(key)?.value ?? Reflect.get(plain, key, receiver)) as unknown),
  },
);

/**
 * Finds a property that the active process has put on the host's global object, as
 * `Function('x = 1')()` does.
 */
function findAddition(key: PropertyKey): PropertyDescriptor | undefined {
  if (SHARED_OBJECTS.get(serviceGlobal)!.hasInBaseline(key)) return undefined;
  const property = Reflect.getOwnPropertyDescriptor(serviceGlobal, key);
  return property?.writable === true ? property : undefined;
}

/**
 * Creates the `globalThis` of one process. It gets its properties on first use, because reading
 * `overrides` is expensive. `onAssign` must make an assigned value visible as a bare identifier.
 */
export function createGlobalObject(
  overrides: Readonly<Values>,
  lazyNames: ReadonlySet<string>,
  onAssign: (name: string, value: unknown) => void,
): object {
  const names = Object.create(ADDITIONS, {
    [Symbol.toStringTag]: { value: 'global', configurable: true },
  }) as Values;
  const permanent: ProxyHandler<Values> = {
    defineProperty: (target, key, property) => {
      const isDone = Reflect.defineProperty(target, key, property);
      if (isDone && typeof key === 'string') onAssign(key, target[key]);
      return isDone;
    },
    deleteProperty: (target, key) => {
      const isOwn = Object.hasOwn(target, key);
      const isDone = Reflect.deleteProperty(target, key);
      if (isDone && isOwn && typeof key === 'string') onAssign(key, undefined);
      return isDone;
    },
  };
  const handler = Object.create(permanent) as Values;
  for (const trap of TRAPS)
    handler[trap] = (...args: unknown[]): unknown => {
      for (const each of TRAPS) Reflect.deleteProperty(handler, each);
      populate(names, overrides, lazyNames);
      const owner = (trap in permanent ? permanent : Reflect) as Values;
      return (owner[trap] as (...all: unknown[]) => unknown)(...args);
    };
  return new Proxy(names, handler);
}

function populate(
  names: object,
  overrides: Readonly<Values>,
  lazyNames: ReadonlySet<string>,
): void {
  const define = (name: string, value: unknown): void => {
    Object.defineProperty(names, name, { value, writable: true, configurable: true });
  };
  const host = serviceGlobal as unknown as Values;
  for (const name of SHARED_GLOBALS)
    if (name in host && !(name in overrides)) define(name, host[name]);
  for (const name of Object.keys(overrides))
    if (lazyNames.has(name))
      Object.defineProperty(names, name, {
        get: () => overrides[name],
        set(this: object, value: unknown) {
          Object.defineProperty(this, name, { value, writable: true, configurable: true });
        },
        configurable: true,
      });
    else define(name, overrides[name]);
}
