// A native add-on opens real files, such as its dictionary or a font, so it needs real paths.

import { ProjectPaths, SIMULATED_ROOT } from './project-paths.ts';

type Native = (new (...args: unknown[]) => object) & ((...args: unknown[]) => unknown);

/** Reaches `exports.Class.prototype.method`, and `options.input.file` in a list of arguments. */
const MAX_DEPTH = 3;

const visited = new WeakSet<object>();

/** Wraps the functions, classes and methods of an add-on in place, as far as it allows that. */
export function translateArguments(owner: unknown, depth: number = MAX_DEPTH): void {
  if (depth === 0 || Object(owner) !== owner || ArrayBuffer.isView(owner)) return;
  if (visited.has(owner as object)) return;
  visited.add(owner as object);
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
    if (name === 'constructor') continue;
    translateArguments(value, depth - 1);
    if (typeof value !== 'function') continue;
    const wrapper: Native = new Proxy(value as Native, {
      apply: (native, self, args: unknown[]) => Reflect.apply(native, self, translate(args)),
      // Add-ons check the identity of their constructors.
      construct: (native, args: unknown[], target) =>
        Reflect.construct(native, translate(args), target === wrapper ? native : target) as object,
    });
    if (Reflect.defineProperty(owner as object, name, { value: wrapper }))
      Reflect.set(Object(wrapper.prototype) as object, 'constructor', wrapper);
  }
}

/** Copies only the arrays and plain objects that contain a path. */
function translate<T>(value: T, depth = MAX_DEPTH): T {
  if (typeof value === 'string')
    return value.startsWith(SIMULATED_ROOT) ? (ProjectPaths.active.toHost(value) as T) : value;
  if (depth === 0 || typeof value !== 'object' || value === null) return value;
  const isPlain = Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
  if (!isPlain && !Array.isArray(value)) return value;
  const changes = Object.entries(value).flatMap(([key, item]: [string, unknown]) => {
    const translated = translate(item, depth - 1);
    return Object.is(translated, item) ? [] : [[key, translated] as const];
  });
  if (changes.length === 0) return value;
  return Object.assign(isPlain ? {} : [], value, Object.fromEntries(changes));
}
