import { types } from 'node:util';

/** One end of a channel. It stays the same when its port is transferred to another thread. */
export interface Endpoint {
  readonly inbox: PackedMessage[];
  /** Null once the channel is closed. */
  other: Endpoint | null;
  /** Null while the port is in transit. */
  owner: {
    getInbox(): PackedMessage[];
    onMessage(): void;
    onClose(): void;
    onTransfer(): void;
  } | null;
}

/** A cloned value. The receiver creates the transferred ports and puts them in their places. */
export interface PackedMessage {
  readonly root: { value: unknown };
  readonly ports: ReadonlyMap<Endpoint, readonly ((port: object) => void)[]>;
}

export type Transfer = readonly unknown[] | { readonly transfer?: readonly unknown[] };

/** The endpoint of every simulated `MessagePort`. */
export const ENDPOINTS: WeakMap<object, Endpoint> = new WeakMap();
/** A clone of a `SharedArrayBuffer` is another object, so this maps each to the first one. */
const originals = new WeakMap<object, object>();

/** Identifies the memory of a buffer that has been sent in a message. Otherwise returns null. */
export function findSharedMemory(buffer: object): object | null {
  return originals.get(buffer) ?? null;
}

export function packMessage(value: unknown, transfer: Transfer = []): PackedMessage {
  const list = ('length' in transfer ? transfer : transfer.transfer) ?? [];
  const ports = new Map<Endpoint, ((port: object) => void)[]>();
  for (const item of list) {
    const endpoint = ENDPOINTS.get(item as object);
    if (endpoint !== undefined) ports.set(endpoint, []);
  }
  const buffers = list.filter((item) => !ENDPOINTS.has(item as object)) as ArrayBuffer[];
  const root = structuredClone({ value }, { transfer: buffers });
  const seen = new Set<object>();
  const visit = (original: unknown, clone: unknown, replace: (port: object) => void): void => {
    if (typeof original !== 'object' || original === null) return;
    const endpoint = ENDPOINTS.get(original);
    if (endpoint !== undefined) {
      const places = ports.get(endpoint);
      if (places === undefined)
        throw new DOMException(
          'Object that needs transfer was found in message but not listed in transferList',
          'DataCloneError',
        );
      places.push(replace);
    } else if (types.isSharedArrayBuffer(original)) {
      const first = originals.get(original) ?? original;
      originals.set(original, first).set(clone as object, first);
    } else if (ArrayBuffer.isView(original))
      visit(original.buffer, (clone as ArrayBufferView).buffer, replace);
    else if (!seen.has(original)) {
      seen.add(original);
      visitChildren(original, clone as object, visit);
    }
  };
  visit(value, root.value, (port) => (root.value = port));
  for (const endpoint of ports.keys()) {
    endpoint.owner?.onTransfer();
    endpoint.owner = null;
  }
  return { root, ports };
}

function visitChildren(
  original: object,
  clone: object,
  visit: (original: unknown, clone: unknown, replace: (port: object) => void) => void,
): void {
  if (types.isMap(original) && types.isMap(clone)) {
    const values = [...original.values()];
    for (const [index, [key, value]] of [...clone].entries())
      visit(values[index], value, (port) => clone.set(key, port));
  } else
    for (const [key, value] of Object.entries(clone))
      if (typeof value === 'object')
        visit(Reflect.get(original, key), value, (port) => Reflect.set(clone, key, port));
}
