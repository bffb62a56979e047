// Functions that involve no randomness come from the host's modules.

import hostCrypto from 'node:crypto';

import { AmbientGuard } from '../../../sim/guard/guard.ts';
import type { RandomStream } from '../../../sim/engine/random.ts';
import type { Clocks } from './clocks.ts';
import { keyCalls } from '../built-ins/key-calls.ts';
import { moduleWith } from '../built-ins/module-with.ts';
import { createKeyAgreement } from '../seeded-crypto/key-agreement.ts';
import { SeededOperations } from '../seeded-crypto/seeded-operations.ts';
import { createSigningExports } from '../seeded-crypto/signing.ts';
import type { Site } from '../site.ts';
import { subtleOf } from '../web-crypto/subtle.ts';

type Done = (error: Error | null, value?: unknown) => void;

/** Runs a callback in a later event, as if the thread pool had completed the work. */
export type Later = (name: string, tell: () => void) => void;

const UUID_GROUPS = [8, 12, 16, 20];
const MAX_RANDOM_VALUES_BYTES = 65_536;
const BYTE = 256;
const WORD = 0x1_0000_0000;

/** The seeded random number generator of a process, backed by a random stream of its node. */
export class Chance {
  /** The stream of the current run. It is replaced when the process is reused. */
  stream: RandomStream;

  constructor(site: Site) {
    this.stream = site.env.random('chance');
    site.onMove(() => {
      this.stream = site.env.random('chance');
    });
  }

  /** Returns a number in [0, 1) with 53 random bits, like `Math.random`. */
  readonly fraction = (): number => {
    const high = this.stream.below(0x20_0000);
    return (high * WORD + this.stream.below(WORD)) / 2 ** 53;
  };

  fill(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = this.stream.below(BYTE);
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
export function mathOf({ fraction }: Chance): Math {
  const math = Object.create(Object.prototype, Object.getOwnPropertyDescriptors(Math)) as Math;
  return Object.defineProperty(math, 'random', {
    value: fraction,
    writable: true,
    configurable: true,
  });
}

/**
 * Passes invalid arguments to the host's function, so that the error is that of this Node.js
 * release.
 */
function throwAsNode(call: () => unknown): void {
  AmbientGuard.asTool(call);
}

/**
 * Creates a `crypto` module that uses the process's RNG. Thread pool work runs synchronously, and
 * its callback fires in a later event.
 */
export function cryptoOf(
  site: Site,
  chance: Chance,
  clocks: Clocks,
  later: Later,
): typeof hostCrypto {
  const answered = <T>(work: () => T, done: Done | undefined, name: string): T | undefined => {
    if (done === undefined) return work();
    // As in Node.js, invalid arguments throw synchronously.
    const value = work();
    later(name, () => {
      done(null, value);
    });
    return undefined;
  };
  const randomBytes = (size: number, done?: Done): Buffer | undefined => {
    const bytes = Buffer.alloc(size);
    chance.fill(bytes);
    return answered(() => bytes, done, 'randomBytes');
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
    if (offset < 0 || (offset + (size ?? 0)) * width > bytes.length)
      throwAsNode(() => hostCrypto.randomFillSync(target as never, offset, size));
    chance.fill(
      bytes.subarray(offset * width, size === undefined ? size : (offset + size) * width),
    );
    return target;
  };
  const randomFill = (target: ArrayBufferView, ...rest: unknown[]): void => {
    const done = rest.pop() as Done;
    answered(() => fill(target, ...(rest as [number?, number?])), done, 'randomFill');
  };
  const randomInt = (first: number, second?: number | Done, third?: Done): number | undefined => {
    const done = typeof second === 'function' ? second : third;
    const [from, to] = typeof second === 'number' ? [first, second] : [0, first];
    if (!(to > from && Number.isSafeInteger(from) && Number.isSafeInteger(to)))
      throwAsNode(() => hostCrypto.randomInt(from, to));
    return answered(() => chance.integer(from, to), done, 'randomInt');
  };
  const getRandomValues = <T extends ArrayBufferView>(target: T): T => {
    if (target.byteLength > MAX_RANDOM_VALUES_BYTES)
      throw new DOMException('The requested length exceeds 65,536 bytes', 'QuotaExceededError');
    return fill(target);
  };
  const randomUUID = (): string => chance.uuid();
  const bytesOf = (size: number): Buffer => randomBytes(size)!;
  const seeded = new SeededOperations(bytesOf, (operation) => {
    site.host.simulation.limits.note({
      kind: 'host-randomness',
      message: `${site.env.name} uses ${operation}, which takes randomness from the host. A run that depends on the result may not be reproducible.`,
    });
  });
  const subtle = subtleOf(seeded, later);
  return moduleWith(hostCrypto, {
    ...keyCalls(seeded, later),
    ...createSigningExports(seeded),
    ...createKeyAgreement(site, seeded),
    ...('randomUUIDv7' in hostCrypto && { randomUUIDv7: () => chance.uuid(clocks.nowMs()) }),
    randomBytes,
    pseudoRandomBytes: randomBytes,
    rng: randomBytes,
    prng: randomBytes,
    randomFill,
    randomFillSync: fill,
    randomInt,
    randomUUID,
    getRandomValues,
    subtle,
    webcrypto: { getRandomValues, randomUUID, subtle, [Symbol.toStringTag]: 'Crypto' },
  });
}
