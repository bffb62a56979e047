import { types } from 'node:util';

import { getOrCreate } from '../../../util/index.ts';
import { createNodeError } from '../../node-internals/index.ts';
import { serviceGlobal } from '../isolation/service-global.ts';
import {
  attachStream,
  detachStream,
  isStream,
  substitute,
  type CreateChannel,
} from './transferred-streams.ts';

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
  readonly ports: ReadonlyMap<Endpoint, readonly Place[]>;
  /** The places of the transferred streams, by the clone of what stands in for each. */
  readonly streams: ReadonlyMap<object, readonly Place[]>;
  /** The endpoints of the ports that the sender listed. */
  readonly listed: readonly Endpoint[];
}

type Place = (value: object) => void;

/** The thread that sends a message. */
export interface Sender {
  readonly createChannel: CreateChannel;
  /** Makes the run inconclusive, and returns the error to throw. */
  readonly reject: (feature: string, advice: string) => Error;
}

export type Transfer = Iterable<unknown> | { readonly transfer?: Iterable<unknown> } | null;

/** Its clones belong to the realm of the services, also under Jest. */
export const cloneInServiceRealm: typeof structuredClone = serviceGlobal.structuredClone;
/** The endpoint of every simulated `MessagePort`. */
export const ENDPOINTS: WeakMap<object, Endpoint> = new WeakMap();
/** The `process.env` objects, which are proxies that the host cannot clone. */
export const ENVIRONMENTS: WeakSet<object> = new WeakSet();
/** A clone of a `SharedArrayBuffer` is another object, so this maps each to the first one. */
const originals = new WeakMap<object, object>();

/** Identifies the memory of a buffer that has been sent in a message. Otherwise returns null. */
export function findSharedMemory(buffer: object): object | null {
  return originals.get(buffer) ?? null;
}

function readTransferList(transfer: Transfer | undefined): unknown[] {
  if (transfer == null) return [];
  if (typeof transfer !== 'object')
    throw createNodeError('ERR_INVALID_ARG_TYPE', 'transferList', 'Iterable', transfer);
  const list = [...(Symbol.iterator in transfer ? transfer : (transfer.transfer ?? []))];
  if (new Set(list).size < list.length)
    throw new DOMException('Transfer list contains a duplicate', 'DataCloneError');
  return list;
}

/** Node.js can also transfer signals, file handles and sockets. */
function isUnsupported(item: unknown): item is object {
  if (typeof item !== 'object' || item === null || ENDPOINTS.has(item)) return false;
  return item instanceof AbortSignal || 'fd' in item || 'address' in item;
}

function cloneValue(value: unknown, standIns: ReadonlyMap<object, object>, buffers: unknown[]) {
  const clone = (source: unknown): { source: unknown; root: { value: unknown } } => ({
    source,
    root: cloneInServiceRealm({ value: source }, { transfer: buffers as ArrayBuffer[] }),
  });
  if (standIns.size > 0)
    return clone(substitute(value, (one) => copyEnvironment(one) ?? standIns.get(one)));
  return withEnvironments(value, clone);
}

const copyEnvironment = (one: object): object | undefined =>
  ENVIRONMENTS.has(one) ? { ...one } : undefined;

/** Calls `clone` with `value`. If `process.env` in it made that fail, calls it again with a copy. */
export function withEnvironments<T>(value: unknown, clone: (value: unknown) => T): T {
  try {
    return clone(value);
  } catch (error) {
    // Copying is slow, and loses the mark of `markAsUncloneable`.
    const found = new Set<object>();
    const copy = substitute(value, (one) => {
      if (ENVIRONMENTS.has(one)) found.add(one);
      return copyEnvironment(one);
    });
    if (found.size === 0) throw error;
    return clone(copy);
  }
}

export function packMessage(sender: Sender, value: unknown, transfer?: Transfer): PackedMessage {
  const list = readTransferList(transfer);
  const unsupported = list.find(isUnsupported);
  if (unsupported !== undefined)
    throw sender.reject(
      `the transfer of ${unsupported.constructor.name} objects`,
      'Keep it in its thread, and send messages about it.',
    );
  const standIns = new Map(
    list.filter(isStream).map((one) => [one as object, detachStream(one, sender.createChannel)]),
  );
  const findEndpoints = (items: readonly unknown[]): Endpoint[] =>
    items.flatMap((item) => ENDPOINTS.get(item as object) ?? []);
  const listed = findEndpoints(list);
  const streamPorts = findEndpoints([...standIns.values()].flatMap(Object.values));
  const ports = new Map<Endpoint, Place[]>([...listed, ...streamPorts].map((one) => [one, []]));
  const buffers = list.filter((item) => !ENDPOINTS.has(item as object) && !isStream(item));
  const { source, root } = cloneValue(value, standIns, buffers);
  const isStandIn = new Set<object>(standIns.values());
  const streams = new Map<object, Place[]>();
  const seen = new Set<object>();
  const visit = (original: unknown, clone: unknown, replace: Place): void => {
    if (typeof original !== 'object' || original === null) return;
    if (isStandIn.has(original)) getOrCreate(streams, clone as object, () => []).push(replace);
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
  visit(source, root.value, (port) => (root.value = port));
  for (const endpoint of ports.keys()) {
    endpoint.owner?.onTransfer();
    endpoint.owner = null;
  }
  return { root, ports, streams, listed };
}

/** Returns the value of a message and its listed ports, which `createPort` makes in the receiver. */
export function unpackMessage<Port extends object>(
  { root, ports, streams, listed }: PackedMessage,
  createPort: (endpoint: Endpoint) => Port,
): { readonly data: unknown; readonly ports: Port[] } {
  const created = new Map(ports.keys().map((endpoint) => [endpoint, createPort(endpoint)]));
  for (const [endpoint, places] of ports) for (const place of places) place(created.get(endpoint)!);
  for (const [standIn, places] of streams) {
    const stream = attachStream(standIn);
    for (const place of places) place(stream);
  }
  return { data: root.value, ports: listed.map((endpoint) => created.get(endpoint)!) };
}

function visitChildren(
  original: object,
  clone: object,
  visit: (original: unknown, clone: unknown, replace: Place) => void,
): void {
  if (types.isMap(original) && types.isMap(clone)) {
    const values = [...original.values()];
    for (const [index, [key, value]] of [...clone].entries())
      visit(values[index], value, (port) => clone.set(key, port));
  } else if (types.isSet(original) && types.isSet(clone)) {
    const values = [...original];
    for (const [index, value] of [...clone].entries())
      visit(values[index], value, (port) => clone.delete(value) && clone.add(port));
  } else
    for (const [key, value] of Object.entries(clone))
      if (typeof value === 'object')
        visit(Reflect.get(original, key), value, (port) => Reflect.set(clone, key, port));
}
