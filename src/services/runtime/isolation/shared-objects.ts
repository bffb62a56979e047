import assert from 'node:assert';
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import buffer, { Blob, File } from 'node:buffer';
import { Console } from 'node:console';
import crypto from 'node:crypto';
import { EventEmitter } from 'node:events';
import stream from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import { inspect } from 'node:util';

import { HostDate } from '../../../sim/host/index.ts';
import { ServiceDate, serviceGlobal } from './service-global.ts';
import { SHARED_GLOBALS } from './shared-globals.ts';
import { WatchedObject } from './watched-object.ts';

/** `AmbientGuard` wraps `Date`, and processes never see the host's `console` or `globalThis`. */
const NOT_WATCHED: readonly string[] = ['Date', 'console', 'globalThis'];

/** Intrinsic prototypes that are not exposed as globals. */
const HIDDEN_PROTOTYPES: readonly unknown[] = [
  Object.getPrototypeOf(Uint8Array),
  Object.getPrototypeOf([].values()),
  Object.getPrototypeOf(Object.getPrototypeOf([].values())),
  Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}.prototype)),
];

function listSharedObjects(): object[] {
  const names = SHARED_GLOBALS.filter((name) => !NOT_WATCHED.includes(name));
  const roots = [globalThis, serviceGlobal] as unknown as Record<string, unknown>[];
  const { Readable, Writable, Duplex, Transform, PassThrough } = stream;
  const values = [
    ...roots.flatMap((root) => names.map((name) => root[name])),
    ...HIDDEN_PROTOTYPES,
    HostDate,
    ServiceDate,
    AbortSignal,
    EventEmitter,
    StringDecoder,
    Console,
    assert,
    inspect,
    AsyncLocalStorage,
    AsyncResource,
    Blob,
    File,
    ...[crypto, Intl].flatMap(listClasses),
    stream,
    Readable,
    Writable,
    Duplex,
    Transform,
    PassThrough,
  ];
  return [...roots, ...values]
    .filter(isObject)
    .flatMap((value) => [value, (value as { readonly prototype?: unknown }).prototype])
    .filter(isObject);
}

/** Reads descriptors, because some exports are getters that print a deprecation warning. */
function listClasses(namespace: object): unknown[] {
  return Object.entries(Object.getOwnPropertyDescriptors(namespace))
    .filter(([name]) => /^[A-Z]/.test(name))
    .map(([, { value }]) => value as unknown);
}

function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** The objects that all processes in this thread share. */
export const SHARED_OBJECTS: ReadonlyMap<unknown, WatchedObject> = new Map(
  listSharedObjects().map((object) => [object, new WatchedObject(object)]),
);

/**
 * Process-wide state that Node.js keeps in a closure, where comparing properties cannot detect
 * changes.
 */
export interface SharedSetting {
  read(): unknown;
  write(value: unknown): void;
}

const accessor = (owner: object, key: string): SharedSetting => ({
  read: () => Reflect.get(owner, key) as unknown,
  write: (value) => Reflect.set(owner, key, value),
});

const highWaterMark = (isObjectMode: boolean): SharedSetting => ({
  read: () => stream.getDefaultHighWaterMark(isObjectMode),
  write: (value) => {
    stream.setDefaultHighWaterMark(isObjectMode, value as number);
  },
});

export const SHARED_SETTINGS: readonly SharedSetting[] = [
  accessor(EventEmitter, 'defaultMaxListeners'),
  accessor(EventEmitter, 'captureRejections'),
  accessor(serviceGlobal.Error, 'prepareStackTrace'),
  accessor(buffer, 'INSPECT_MAX_BYTES'),
  highWaterMark(false),
  highWaterMark(true),
  ...Object.keys(inspect.defaultOptions).map((key) => accessor(inspect.defaultOptions, key)),
];
