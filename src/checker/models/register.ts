import type { Dialect } from '../../history/index.ts';
import { isPair } from '../../util/index.ts';
import type { Call, Model } from './model.ts';

const READS: readonly string[] = ['read', 'get', 'r'];
const WRITES: readonly string[] = ['write', 'put', 'w', 'set'];

/**
 * Whether a failed compare-and-set ran and found a different value. See {@link Dialect.casFail}.
 */
export function isFailedComparison(error: string | null, dialect: Dialect): boolean {
  if (dialect.casFail === 'compare-failed') return true;
  return (
    dialect.casFail === 'compare-if-reported' && error !== null && /compare|^412\b/i.test(error)
  );
}

/** The canonical register operations, to which names such as `get` and `put` are mapped. */
type RegisterFunction = 'read' | 'write' | 'cas' | 'delete';

/**
 * A model whose whole state is one value, so that the register machine and the zone check apply.
 */
export interface RegisterModel extends Model {
  readonly registerFunction: (f: string) => RegisterFunction | undefined;
}

export function isRegisterModel(model: Model): model is RegisterModel {
  return 'registerFunction' in model;
}

function createRegisterModel(name: string, functions: readonly string[]): RegisterModel {
  const kindOf = (f: string): RegisterFunction | undefined =>
    !functions.includes(f)
      ? undefined
      : READS.includes(f)
        ? 'read'
        : WRITES.includes(f)
          ? 'write'
          : (f as RegisterFunction);
  return {
    name,
    functions,
    registerFunction: kindOf,
    usesInitial: true,
    init: (initial) => initial,
    step() {
      throw new TypeError('register models have no step(); they are checked by RegisterMachine');
    },
    complaint(call: Call) {
      if (kindOf(call.f) === 'cas' && !isPair(call.input))
        return '[from, to] as the argument of a cas: the expected value and the new value';
      return undefined;
    },
  };
}

/** A register with `read` and `write`. If operations have keys, each key is a separate register. */
export const registerDefinition = createRegisterModel('register', [...READS, ...WRITES]);
/** A register that also supports `cas` with `[from, to]`. */
export const casRegisterDefinition = createRegisterModel('cas-register', [
  ...READS,
  ...WRITES,
  'cas',
]);
/**
 * A key-value store of registers, with `get`, `put`, `cas` and `delete` (stores null).
 * `kv-store.ts` adds `append`.
 */
export const plainStoreDefinition = createRegisterModel('kv', [
  ...READS,
  ...WRITES,
  'cas',
  'delete',
]);
