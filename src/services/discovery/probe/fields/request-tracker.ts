// Overview: Wraps the parsed parts of a request in proxies that record which fields are read.

import type { FieldRead, Place } from '../observations.ts';
import { isLibraryProperty, isStandardHeader } from './noise.ts';

/** An object or array of the request. */
export interface Source extends FieldRead {
  readonly target: Record<string, unknown>;
  readonly proxy: object;
  /** Keys whose values or reads are not the client's concern, such as those that the service set. */
  readonly ignoredKeys: Set<string>;
  /** The number of `takeReads` calls before the object was parsed. */
  readonly generation: number;
}

/** A read of one key, or an enumeration if `key` is null. */
export interface Access {
  readonly source: Source;
  readonly key: string | null;
}

export class RequestTracker {
  /** The accesses since the last microtask checkpoint. They reveal the origin of a copy. */
  recentAccesses: Access[] = [];
  /** The keys are proxies, their targets, and known copies. */
  readonly #sources = new WeakMap<object, Source>();
  readonly #reads = new Map<string, FieldRead>();
  #generation = 0;

  /** Returns the recording proxy of a plain object or array, and any other value unchanged. */
  track(value: unknown, place: Place, path: FieldRead['path'] = []): unknown {
    if (!isPlainData(value)) return value;
    const known = this.#sources.get(value);
    if (known !== undefined) return known.proxy;
    const target = value as Record<string, unknown>;
    const handler: ProxyHandler<typeof target> = {};
    const proxy = new Proxy(target, handler);
    const ignoredKeys = new Set<string>();
    const source = { place, path, target, proxy, ignoredKeys, generation: this.#generation };
    Object.assign(handler, this.#createTraps(source));
    this.#sources.set(target, source).set(proxy, source);
    return proxy;
  }

  /** Finds the part of the current request that `value` is. */
  findSource(value: unknown): Source | undefined {
    const source = this.#sources.get(value as object);
    return source?.generation === this.#generation ? source : undefined;
  }

  /** Declares that `copy`, a class instance, was made from `original`. */
  addCopy(copy: object, original: unknown): void {
    const source = this.findSource(original);
    if (source !== undefined && !isPlainData(copy)) this.#sources.set(copy, source);
  }

  /** Returns the target of a recording proxy, and any other value unchanged. */
  unwrap(value: unknown): unknown {
    const source = this.#sources.get(value as object);
    return source !== undefined && source.proxy === value ? source.target : value;
  }

  addRead(place: Place, path: FieldRead['path']): void {
    // The route already names the parameters of the path.
    if (place === 'path') return;
    if (place === 'header') {
      path = path.slice(0, 1).map((name) => String(name).toLowerCase());
      if (isStandardHeader(String(path[0] ?? ''))) return;
    }
    this.#reads.set(JSON.stringify([place, path]), { place, path });
  }

  hasReads(place: Place): boolean {
    return [...this.#reads.values()].some((read) => read.place === place);
  }

  /** Also ends the request: a body that the service has stored records nothing from now on. */
  takeReads(): FieldRead[] {
    const reads = [...this.#reads.values()];
    this.#reads.clear();
    this.#generation++;
    return reads;
  }

  #createTraps(source: Source): ProxyHandler<Source['target']> {
    return {
      get: (target, key, receiver) => {
        const value: unknown = Reflect.get(target, key, receiver);
        const path = this.#readKey(source, key);
        // A proxy must return the very value of a frozen property.
        if (path === null || Reflect.getOwnPropertyDescriptor(target, key)?.writable !== true)
          return value;
        return this.track(value, source.place, path);
      },
      has: (target, key) => {
        this.#readKey(source, key);
        return key in target;
      },
      getOwnPropertyDescriptor: (target, key) => {
        this.#readKey(source, key);
        return Reflect.getOwnPropertyDescriptor(target, key);
      },
      ownKeys: (target) => {
        this.#record({ source, key: null }, source.path);
        return Reflect.ownKeys(target);
      },
      set: (target, key, value, receiver) => {
        if (receiver !== source.proxy) return Reflect.set(target, key, value, receiver);
        if (typeof key === 'string') source.ignoredKeys.add(key);
        return Reflect.set(target, key, value);
      },
    };
  }

  /** Returns the path of the field, or null if the key is not a field of the request. */
  #readKey(source: Source, key: string | symbol): FieldRead['path'] | null {
    if (typeof key === 'symbol' || source.ignoredKeys.has(key)) return null;
    const { target } = source;
    const isArray = Array.isArray(target);
    const isField = isArray
      ? /^\d+$/.test(key)
      : Object.hasOwn(target, key) || !(key in target || isLibraryProperty(key));
    if (!isField) return null;
    const path = [...source.path, isArray ? Number(key) : key];
    this.#record({ source, key }, path);
    return path;
  }

  #record(access: Access, path: FieldRead['path']): void {
    if (access.source.generation !== this.#generation) return;
    this.addRead(access.source.place, path);
    if (this.recentAccesses.push(access) === 1)
      void Promise.resolve().then(() => (this.recentAccesses = []));
  }
}

/** Query parsers create objects whose prototype is null, or an empty object without a prototype. */
export function isPlainData(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  const prototype = Reflect.getPrototypeOf(value);
  return Array.isArray(value) || prototype === null || Reflect.getPrototypeOf(prototype) === null;
}
