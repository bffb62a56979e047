import { serviceGlobal } from '../isolation/service-global.ts';
import { SHARED_OBJECTS } from '../isolation/shared-objects.ts';

type Names = Record<PropertyKey, unknown>;

/**
 * Finds a property that the active process has put on the host's global object, as
 * `Function('x = 1')()` does.
 */
function findAddition(key: PropertyKey): PropertyDescriptor | undefined {
  if (SHARED_OBJECTS.get(serviceGlobal)!.hasInBaseline(key)) return undefined;
  const property = Reflect.getOwnPropertyDescriptor(serviceGlobal, key);
  return property?.writable === true ? property : undefined;
}

const ADDITIONS: object = new Proxy(
  {},
  {
    has: (plain, key) => key in plain || findAddition(key) !== undefined,
    get: (plain, key, receiver) =>
      (findAddition(key)?.value ?? Reflect.get(plain, key, receiver)) as unknown,
  },
);

/**
 * Creates the `globalThis` of one process. `onAssign` must make an assigned value visible as a bare
 * identifier.
 */
export function createGlobalObject(
  names: object,
  onAssign: (name: string, value: unknown) => void,
): object {
  const defineProperty = (
    target: object,
    key: string | symbol,
    property: PropertyDescriptor,
  ): boolean => {
    const isDone = Reflect.defineProperty(target, key, property);
    if (isDone && typeof key === 'string') onAssign(key, (target as Names)[key]);
    return isDone;
  };
  Object.setPrototypeOf(names, ADDITIONS);
  return new Proxy(names, { defineProperty });
}
