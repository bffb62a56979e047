// `sessionStorage`, which Node.js keeps in memory. See https://html.spec.whatwg.org/#storage.

import { createNodeError } from '../../node-internals/index.ts';

/** The limit of Node.js for the keys and values together, which it stores as UTF-16. */
const MAX_BYTES = 10 * 1024 * 1024;

export interface WebStorage {
  readonly Storage: unknown;
  readonly sessionStorage: object;
  readonly clear: () => void;
}

export function createWebStorage(): WebStorage {
  const items = new Map<string, string>();
  const requireArguments = (args: readonly unknown[], ...names: string[]): string[] => {
    if (args.length < names.length) throw createNodeError('ERR_MISSING_ARGS', ...names);
    return args.map(String);
  };
  const store = (key: string, value: string): void => {
    let length = key.length + value.length;
    for (const [other, text] of items) if (other !== key) length += other.length + text.length;
    if (length * 2 > MAX_BYTES)
      throw new DOMException('Setting the value exceeded the quota', 'QuotaExceededError');
    items.set(key, value);
  };

  class Storage {
    constructor() {
      throw createNodeError('ERR_ILLEGAL_CONSTRUCTOR');
    }

    get length(): number {
      return items.size;
    }

    clear(): void {
      items.clear();
    }

    getItem(...args: unknown[]): string | null {
      return items.get(requireArguments(args, 'key')[0]!) ?? null;
    }

    key(...args: unknown[]): string | null {
      return [...items.keys()][Number(requireArguments(args, 'index')[0]) || 0] ?? null;
    }

    removeItem(...args: unknown[]): void {
      items.delete(requireArguments(args, 'key')[0]!);
    }

    setItem(...args: unknown[]): void {
      store(...(requireArguments(args, 'key', 'value') as [string, string]));
    }
  }

  const sessionStorage = new Proxy(Object.create(Storage.prototype) as object, {
    get: (target, key): unknown =>
      key in target ? Reflect.get(target, key) : items.get(key as string),
    set: (target, key, value) => {
      if (typeof key === 'symbol') return Reflect.set(target, key, value);
      store(key, String(value));
      return true;
    },
    has: (target, key) => key in target || items.has(key as string),
    deleteProperty: (_, key) => items.delete(key as string) || true,
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: (_, key) =>
      items.has(key as string)
        ? { value: items.get(key as string), writable: true, enumerable: true, configurable: true }
        : undefined,
  });
  return { Storage, sessionStorage, clear: items.clear.bind(items) };
}
