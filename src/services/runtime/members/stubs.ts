import { AmbientGuard } from '../../../sim/index.ts';
import { withoutDeprecationWarnings } from '../../../sim/host/index.ts';

/** Ends the run, and throws. */
type Reject = () => never;

/**
 * Returns a function that describes a replacement for a member of the host. Packages copy and probe
 * whole modules, so a function is refused only when it is called, and an object when something in
 * it is used.
 */
export function prepareStub(
  hostOwner: object,
  key: PropertyKey,
): (reject: Reject) => PropertyDescriptor {
  const { enumerable = false } = Reflect.getOwnPropertyDescriptor(hostOwner, key) ?? {};
  let host: { readonly value: unknown } | undefined;
  return (reject) => {
    const { value } = (host ??= { value: readSafely(hostOwner, key) });
    if (Object(value) !== value)
      return { get: reject, set: reject, enumerable, configurable: true };
    const get = (target: object, inner: PropertyKey): unknown =>
      typeof inner === 'symbol' || inner in target || !(inner in (value as object))
        ? Reflect.get(target, inner)
        : readStub(prepareStub(value as object, inner)(reject));
    function refused(): never {
      return reject();
    }
    const stub = new Proxy(typeof value === 'function' ? refused : {}, { get });
    return { value: stub, enumerable, writable: true, configurable: true };
  };
}

/** Returns what a process gets when it reads the replacement. */
export function readStub(stub: PropertyDescriptor): unknown {
  return stub.get === undefined ? stub.value : stub.get();
}

/** A getter may load its value lazily, but one on a prototype throws without an instance. */
function readSafely(owner: object, key: PropertyKey): unknown {
  try {
    return AmbientGuard.runUnguarded(() =>
      withoutDeprecationWarnings(() => Reflect.get(owner, key) as unknown),
    );
  } catch {
    return undefined;
  }
}
