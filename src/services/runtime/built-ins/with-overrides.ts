import { addInnerObjects } from '../isolation/inner-objects.ts';

const copied = new WeakSet<object>();

/** Copies a built-in module of the host. All processes still share the objects inside it. */
export function copyBuiltIn<T extends object>(
  name: string,
  host: T,
  overrides: Readonly<Record<string, unknown>>,
): T {
  if (!copied.has(host)) addInnerObjects(host, name, Object.keys(overrides));
  copied.add(host);
  const copy = withOverrides(host, overrides);
  // An earlier release of Node.js 26 lacks some exports.
  for (const key of Object.keys(overrides)) if (!(key in host)) Reflect.deleteProperty(copy, key);
  return copy;
}

/** Copies a module of the host and overrides some exports. Getters of either stay lazy. */
export function withOverrides<T extends object>(
  host: T,
  overrides: Readonly<Record<string, unknown>>,
): T {
  const inherited = Object.getOwnPropertyDescriptors(host);
  // A refused member is replaced later.
  for (const property of Object.values<PropertyDescriptor>(inherited)) property.configurable = true;
  const replaced = Object.getOwnPropertyDescriptors(overrides);
  return Object.create(Object.getPrototypeOf(host) as object, {
    ...inherited,
    ...replaced,
  }) as T;
}
