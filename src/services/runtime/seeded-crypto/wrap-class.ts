/** Wraps a class or a factory of the host, so that each object that it makes passes through `adapt`. */
export function wrapClass<T extends object>(make: object, adapt: (made: T) => T): unknown {
  return new Proxy(make as () => T, {
    apply: (target, self, args) => adapt(Reflect.apply(target, self, args) as T),
    construct: (target, args, newTarget) => adapt(Reflect.construct(target, args, newTarget) as T),
  });
}
