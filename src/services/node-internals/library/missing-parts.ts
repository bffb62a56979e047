import { AmbientGuard, type NodeHost } from '../../../sim/index.ts';

/**
 * The host of each process, by its global object. Shared library files have no other way to
 * identify their caller.
 */
const hostsByGlobals = new WeakMap<object, NodeHost>();

/** Makes {@link rejectMissingPart} report to this host while its process runs. */
export function reportMissingPartsTo(host: NodeHost, globals: object): void {
  hostsByGlobals.set(globals, host);
}

/**
 * Marks the run as inconclusive and throws, because the Node.js library needs an internal API that
 * splitbrain does not implement.
 */
export function rejectMissingPart(part: string, cause?: Error): never {
  const globals = AmbientGuard.programGlobals;
  const host = globals === null ? undefined : hostsByGlobals.get(globals);
  const message =
    `splitbrain does not implement ${part}, which Node.js ${process.version} uses internally` +
    `${host === undefined ? '' : ` in ${host.name}`}. Update splitbrain, or use another Node.js release.`;
  host?.simulation.limits.reject({ node: host.name, feature: part, message });
  throw Object.assign(new Error(message, cause && { cause }), { code: 'ERR_NOT_SIMULATED' });
}

/** Returns a function that rejects `part` when it is called, with or without `new`. */
export function createMissingFunction(part: string): () => never {
  return function missing(): never {
    rejectMissingPart(part);
  };
}

/**
 * Wraps a binding, or a replacement for an internal module, for the library file with this
 * `source`. Files read members when they load, so a missing function is rejected only when it is
 * called. Any other missing member stays undefined, because it may be a flag.
 */
export function withMissingFunctions(provided: object, name: string, source: string): object {
  const get = (target: object, key: string | symbol): unknown => {
    const value: unknown = Reflect.get(target, key);
    if (value !== undefined || typeof key === 'symbol') return value;
    return callsFunction(source, key) ? createMissingFunction(`${name}.${key}`) : undefined;
  };
  return new Proxy(provided, { get });
}

/**
 * Finds `name(…)`, `new name`, `extends name`, `ReflectApply(name, …)`, and the same for
 * `{ name: alias }`.
 */
function callsFunction(source: string, name: string): boolean {
  if (!/^\w+$/.test(name) || name === 'then') return false;
  const alias = new RegExp(`\\b${name}: (\\w+)\\s*[,}]`).exec(source)?.[1];
  const names = `(?:${name}|${alias ?? name})\\b`;
  return new RegExp(
    `\\b${names}\\(|(?:new |extends |(?:Apply|Call|Bind)\\(\\s*)(?:\\w+\\.)?${names}`,
  ).test(source);
}
