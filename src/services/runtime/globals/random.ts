// Functions that involve no randomness come from the host's modules.

import hostCrypto from 'node:crypto';
import type * as nodeFs from 'node:fs';

import { AmbientGuard, type RandomStream } from '../../../sim/index.ts';
import { validate } from '../../node-internals/index.ts';
import type { Clocks } from './clocks.ts';
import { acceptKeyUrls, createKeyLoader } from '../built-ins/key-urls.ts';
import type { Boundary } from '../isolation/boundary.ts';
import { REAL_MACHINE } from '../members/advice.ts';
import { noteHostRandomness } from '../isolation/shared-methods.ts';
import { createKeyFunctions } from '../built-ins/key-functions.ts';
import { copyBuiltIn, withOverrides } from '../built-ins/with-overrides.ts';
import { createKeyAgreement } from '../seeded-crypto/key-agreement.ts';
import { SeededOperations } from '../seeded-crypto/seeded-operations.ts';
import { createSigningExports } from '../seeded-crypto/signing.ts';
import type { ProcessContext } from '../process-context.ts';
import { createSubtleCrypto } from '../web-crypto/subtle.ts';
import { serviceGlobal } from '../isolation/service-global.ts';

type Done = (error: Error | null, value?: unknown) => void;

/** Runs a callback in a later event, as if the thread pool had completed the work. */
type Later = (name: string, callback: () => void) => void;

const UUID_GROUPS = [8, 12, 16, 20];
const BYTE_RANGE = 256;
const UINT32_RANGE = 0x1_0000_0000;

/** The seeded random number generator of a process, backed by a random stream of its node. */
export class ProcessRng {
  /** The stream of the current run. It is replaced when the process is reused. */
  stream: RandomStream;

  constructor(context: ProcessContext) {
    this.stream = context.env.random('chance');
    context.onReuse(() => {
      this.stream = context.env.random('chance');
    });
  }

  /** Returns a number in [0, 1) with 53 random bits, like `Math.random`. */
  readonly fraction = (): number => {
    const high = this.stream.below(0x20_0000);
    return (high * UINT32_RANGE + this.stream.below(UINT32_RANGE)) / 2 ** 53;
  };

  fill(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = this.stream.below(BYTE_RANGE);
  }

  /** Returns a version 4 UUID, or a version 7 UUID if `timeMs` is given. */
  uuid(timeMs?: number): string {
    const bytes = Buffer.alloc(16);
    this.fill(bytes);
    if (timeMs !== undefined) bytes.writeUIntBE(timeMs, 0, 6);
    bytes[6] = (bytes[6]! & 0x0f) | (timeMs === undefined ? 0x40 : 0x70);
    bytes[8] = (bytes[8]! & 0x3f) | 0x80;
    const digits = bytes.toString('hex');
    const ends = [...UUID_GROUPS, digits.length];
    return ends.map((end, index) => digits.slice(ends[index - 1] ?? 0, end)).join('-');
  }

  /** Returns an integer in [from, to). */
  integer(from: number, to: number): number {
    return from + Math.floor(this.fraction() * (to - from));
  }
}

/** Creates a copy of `Math` whose `random` uses the process's RNG. */
export function createMath({ fraction }: ProcessRng): Math {
  const math = Object.create(
    Object.prototype,
    Object.getOwnPropertyDescriptors(serviceGlobal.Math),
  ) as Math;
  return Object.defineProperty(math, 'random', {
    value: fraction,
    writable: true,
    configurable: true,
  });
}

/** Calls the host's function, so that invalid arguments throw the error of this Node.js release. */
function checkOnHost(name: keyof typeof hostCrypto, args: readonly unknown[]): void {
  AmbientGuard.runUnguarded((): unknown =>
    Reflect.apply(hostCrypto[name] as () => void, hostCrypto, args),
  );
}

const hostWebCrypto = hostCrypto.webcrypto;
/** The guard replaces the methods of the instance. */
const WEB_CRYPTO = Object.getPrototypeOf(hostWebCrypto) as typeof hostWebCrypto;

export interface CryptoDeps {
  readonly rng: ProcessRng;
  readonly clocks: Clocks;
  readonly later: Later;
  readonly boundary: Boundary;
  readonly fs: () => typeof nodeFs;
}

/**
 * Creates a `crypto` module that uses the process's RNG. Thread pool work runs synchronously, and
 * its callback fires in a later event.
 */
export function createCryptoModule(context: ProcessContext, deps: CryptoDeps): typeof hostCrypto {
  const { rng, clocks, later } = deps;
  const returnOrCallBack = <T>(value: T, done: unknown, name: string): T | undefined => {
    if (done === undefined) return value;
    validate('Function', done, 'callback');
    later(name, () => {
      (done as Done)(null, value);
    });
    return undefined;
  };
  const fill = <T extends ArrayBufferView | ArrayBuffer>(
    target: T,
    offset = 0,
    size?: number,
  ): T => {
    const bytes = ArrayBuffer.isView(target)
      ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
      : new Uint8Array(target);
    // The offset and the size are in elements, not bytes.
    const width = (target as { readonly BYTES_PER_ELEMENT?: number }).BYTES_PER_ELEMENT ?? 1;
    rng.fill(bytes.subarray(offset * width, size === undefined ? size : (offset + size) * width));
    return target;
  };
  const getRandomBytes = (size: number): Buffer => fill(Buffer.alloc(size));
  const randomBytes = (size: number, done?: Done): Buffer | undefined => {
    checkOnHost('randomBytes', [size]);
    return returnOrCallBack(getRandomBytes(size), done, 'randomBytes');
  };
  const randomFillSync = (...args: [ArrayBufferView, number?, number?]): unknown => {
    checkOnHost('randomFillSync', args);
    return fill(...args);
  };
  const randomFill = (target: ArrayBufferView, ...rest: unknown[]): void => {
    const position = rest.findIndex((one) => typeof one === 'function');
    const range = rest.slice(0, position < 0 ? 2 : position) as [number?, number?];
    // Without a callback, the host throws before it starts any work.
    if (position < 0) checkOnHost('randomFill', [target, ...rest]);
    returnOrCallBack(randomFillSync(target, ...range), rest[position], 'randomFill');
  };
  const randomInt = (first: number, second?: number | Done, third?: Done): number | undefined => {
    const hasMinimum = second !== undefined && typeof second !== 'function';
    const [from, to] = hasMinimum ? [first, second] : [0, first];
    checkOnHost('randomInt', hasMinimum ? [from, to] : [to]);
    return returnOrCallBack(rng.integer(from, to), hasMinimum ? third : second, 'randomInt');
  };
  const getRandomValues = (...args: [Uint8Array<ArrayBuffer>]): unknown => {
    AmbientGuard.runUnguarded(() => WEB_CRYPTO.getRandomValues.apply(hostWebCrypto, args));
    return fill(args[0]);
  };
  const createUuid =
    (name: string, readTimeMs?: () => number) =>
    (options?: object): string => {
      if (options !== undefined) checkOnHost(name as 'randomUUID', [options]);
      return rng.uuid(readTimeMs?.());
    };
  const seeded = new SeededOperations(getRandomBytes, (operation) => {
    noteHostRandomness(deps.boundary, operation);
  });
  const subtle = createSubtleCrypto(seeded, later);
  const webMethods = { getRandomValues, randomUUID: () => rng.uuid(), subtle };
  const loadKey = createKeyLoader(context, deps.fs);
  const keyFunctions = createKeyFunctions(seeded, later);
  return copyBuiltIn('crypto', hostCrypto, {
    ...keyFunctions,
    ...acceptKeyUrls(keyFunctions, loadKey),
    ...createSigningExports(seeded, loadKey),
    ...createKeyAgreement(seeded),
    randomBytes,
    pseudoRandomBytes: randomBytes,
    rng: randomBytes,
    prng: randomBytes,
    randomFill,
    randomFillSync,
    randomInt,
    randomUUID: createUuid('randomUUID'),
    randomUUIDv7: createUuid('randomUUIDv7', clocks.nowMs),
    getRandomValues: (target: Uint8Array<ArrayBuffer>) => getRandomValues(target),
    subtle,
    webcrypto: Object.create(
      withOverrides(Object.create(WEB_CRYPTO) as object, webMethods),
    ) as object,
    getFips: () => 0,
    get fips() {
      return 0;
    },
    set fips(_) {
      deps.boundary.reject('crypto.fips', REAL_MACHINE);
    },
  });
}
