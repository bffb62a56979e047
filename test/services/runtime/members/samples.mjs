// Receivers and arguments for call-members.mjs. Each call gets new ones.

import crypto from 'node:crypto';
import { DatabaseSync } from 'node:sqlite';
import perfHooks from 'node:perf_hooks';
import { PassThrough } from 'node:stream';
import { locks } from 'node:worker_threads';

import { readPem } from '../differential/support/helpers.mjs';

const privateKey = crypto.createPrivateKey(readPem('key'));
const certificate = readPem('server');
const bytes = (length) => Buffer.alloc(length, 1);
const cipherArgs = () => ['aes-128-gcm', bytes(16), bytes(12)];
const wasm = () => new WebAssembly.Module(Buffer.from('0061736d01000000', 'hex'));
const prepare = () => new DatabaseSync(':memory:').prepare('SELECT 1 WHERE ? IS NULL');
const DATE = '2020-01-02T03:04:05';

function captureController(type, options) {
  let controller;
  new type({ ...options, start: (given) => void (controller = given) });
  return controller;
}

function createHistogram() {
  const histogram = perfHooks.createHistogram({ figures: 1, highest: 100 });
  histogram.record(5);
  return histogram;
}

/** The instances that `new` without arguments cannot make, by the names of their classes. */
const FACTORIES = {
  AbortSignal: () => new AbortController().signal,
  Array: () => [2, 1],
  ArrayIterator: () => [1].values(),
  AsyncFunction: () => async () => {},
  AsyncGenerator: () => (async function* () {})(),
  AsyncGeneratorFunction: () => async function* () {},
  BigInt: () => 1n,
  Buffer: () => bytes(16),
  Cipheriv: () => crypto.createCipheriv(...cipherArgs()),
  CompressionStream: () => new CompressionStream('gzip'),
  Database: () => new DatabaseSync(':memory:'),
  DataView: () => new DataView(new ArrayBuffer(16)),
  Date: () => new Date(0),
  Decipheriv: () => crypto.createDecipheriv(...cipherArgs()),
  DecompressionStream: () => new DecompressionStream('gzip'),
  DisplayNames: () => new Intl.DisplayNames(undefined, { type: 'currency' }),
  Duration: () => Temporal.Duration.from('PT1H'),
  ECDH: () => crypto.createECDH('prime256v1'),
  EventEmitterAsyncResource: (type) => new type({ name: 'a' }),
  File: () => new File(['a'], 'a'),
  Generator: () => (function* () {})(),
  GeneratorFunction: () => function* () {},
  Hash: () => crypto.createHash('sha256'),
  Hmac: () => crypto.createHmac('sha256', 'a'),
  Instant: () => Temporal.Instant.from(`${DATE}Z`),
  Interface: (type) => new type({ input: new PassThrough(), output: new PassThrough() }),
  Iterator: () => [1].values(),
  IteratorHelper: () => [1].values().drop(0),
  KeyObject: () => privateKey,
  Locale: () => new Intl.Locale('en-US'),
  locks: () => locks,
  Mac: () => crypto.createMac('hmac', bytes(1), { digest: 'sha256' }),
  MapIterator: () => new Map([[1, 2]]).keys(),
  MessagePort: () => new MessageChannel().port1,
  MIMEType: (type) => new type('text/plain;a=b'),
  Crypto: () => globalThis.crypto,
  SubtleCrypto: () => globalThis.crypto.subtle,
  Navigator: () => navigator,
  Performance: () => performance,
  PerformanceEntry: () => performance.mark('a'),
  PerformanceMeasure: () => performance.measure('a'),
  PlainDate: () => Temporal.PlainDate.from(DATE),
  PlainDateTime: () => Temporal.PlainDateTime.from(DATE),
  PlainMonthDay: () => Temporal.PlainMonthDay.from(DATE),
  PlainTime: () => Temporal.PlainTime.from(DATE),
  PlainYearMonth: () => Temporal.PlainYearMonth.from(DATE),
  PrivateKeyObject: () => privateKey,
  Promise: () => Promise.resolve(1),
  PublicKeyObject: () => crypto.createPublicKey(privateKey),
  Readable: () => new PassThrough(),
  ReadableByteStreamController: () => captureController(ReadableStream, { type: 'bytes' }),
  ReadableStreamBYOBReader: () => new ReadableStream({ type: 'bytes' }).getReader({ mode: 'byob' }),
  ReadableStreamDefaultController: () => captureController(ReadableStream),
  ReadableStreamDefaultReader: () => new ReadableStream().getReader(),
  RecordableHistogram: createHistogram,
  RegExpStringIterator: () => 'a'.matchAll(/./g),
  Request: () => new Request('http://localhost/'),
  SecretKeyObject: () => crypto.createSecretKey(bytes(1)),
  Session: () => new DatabaseSync(':memory:').createSession(),
  SetIterator: () => new Set([1]).keys(),
  Sign: () => crypto.createSign('sha256'),
  SlidingWindowHistogram: () =>
    perfHooks.createSlidingWindowHistogram({
      chunks: 1,
      recordsPerChunk: 2,
      figures: 1,
      highest: 100,
    }),
  Statement: prepare,
  Storage: () => sessionStorage,
  StringIterator: () => 'a'[Symbol.iterator](),
  Symbol: () => Symbol.iterator,
  TransformStreamDefaultController: () => captureController(TransformStream),
  Uint8Array: () => Uint8Array.of(2, 1),
  URL: () => new URL('http://localhost/a'),
  Verify: () => crypto.createVerify('sha256'),
  Writable: () => new PassThrough(),
  WritableStreamDefaultController: () => captureController(WritableStream),
  WritableStreamDefaultWriter: () => new WritableStream().getWriter(),
  X509Certificate: () => new crypto.X509Certificate(certificate),
  ZonedDateTime: () => Temporal.ZonedDateTime.from(`${DATE}[UTC]`),
  Instance: () => new WebAssembly.Instance(wasm()),
  Memory: () => new WebAssembly.Memory({ initial: 0, maximum: 2 }),
  Table: () => new WebAssembly.Table({ element: 'externref', initial: 2 }),
  Global: () => new WebAssembly.Global({ value: 'i32' }),
  Deserializer: (type) => new type(bytes(16)),
};

/** As in `hidden-classes.ts`, which a service cannot import. */
export const HIDDEN = new Proxy(FACTORIES, {
  get: (factories, name) => {
    const prototype = Object.getPrototypeOf(factories[name]());
    return { prototype: /Generator$/.test(name) ? Object.getPrototypeOf(prototype) : prototype };
  },
});

/** Returns an instance of the last class on the path, or its prototype if there is no way. */
export function createReceiver(steps, root) {
  const names = steps.filter((step) => step !== '__proto__' && step !== 'prototype');
  const type = names.reduce((object, name) => object[name], root);
  if (Object.hasOwn(FACTORIES, names.at(-1))) return FACTORIES[names.at(-1)](type);
  for (const args of [[], ['a'], [() => {}], [{ highWaterMark: 1 }]])
    try {
      return new type(...args);
    } catch {
      // The class needs other arguments.
    }
  return type.prototype ?? type;
}

const LISTS = [
  () => [],
  () => [undefined],
  () => [null],
  () => [-1],
  () => [1.5],
  () => [1],
  () => ['a'],
  () => [{}],
  () => [[]],
  () => [() => {}],
  () => [bytes(8)],
  () => [1, 2],
  () => [1n, 0],
  () => [0, 1n],
  () => ['a', 'b'],
  () => ['a', {}],
  () => ['a', () => {}],
  () => [{}, 'a'],
  () => [{}, {}],
  () => ['sha256', 'a'],
  () => ['PT1H'],
  () => [new Int32Array(new SharedArrayBuffer(8)), 0, 1],
];

export function listArguments(label, getReceiver) {
  return label.includes(':#') ? [...LISTS, () => [getReceiver()]] : LISTS;
}
