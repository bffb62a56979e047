// Section numbers refer to RFC 8017.

import hostCrypto, { type webcrypto, type KeyObject } from 'node:crypto';

import { AmbientGuard } from '../../../sim/index.ts';
import { invert, toBytes, toInteger, type RandomBytes } from './integers.ts';

const { RSA_NO_PADDING, RSA_PSS_SALTLEN_DIGEST } = hostCrypto.constants;
/** OpenSSL rejects smaller keys. */
const MIN_KEY_BITS = 512;

/** Generates a key as in section 3. Returns null if OpenSSL would reject the parameters. */
export function generateRsaKey(
  bits: number,
  exponent: bigint,
  random: RandomBytes,
): webcrypto.JsonWebKey | null {
  if (!Number.isInteger(bits) || bits < MIN_KEY_BITS || exponent < 3n || exponent % 2n === 0n)
    return null;
  const p = generatePrime(Math.ceil(bits / 2), exponent, random);
  const q = generatePrime(Math.floor(bits / 2), exponent, random);
  const d = invert(exponent, (p - 1n) * (q - 1n))!;
  const parts = { n: p * q, e: exponent, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n) };
  const entries = Object.entries({ ...parts, qi: invert(q, p)! });
  const encoded = entries.map(([name, value]) => [name, toBytes(value).toString('base64url')]);
  return { kty: 'RSA', ...Object.fromEntries(encoded) } as webcrypto.JsonWebKey;
}

function generatePrime(bits: number, exponent: bigint, random: RandomBytes): bigint {
  const randomBits = BigInt.asUintN(bits - 3, toInteger(random(Math.ceil(bits / 8))));
  // With the two highest bits set, the product of two primes has its full length.
  let candidate = (3n << BigInt(bits - 2)) | randomBits | 1n;
  const isUsable = (): boolean =>
    invert(exponent, candidate - 1n) !== null &&
    AmbientGuard.runUnguarded(() => hostCrypto.checkPrimeSync(candidate));
  while (!isUsable()) candidate += 2n;
  return candidate;
}

export interface PssOptions {
  readonly hash: string;
  /** Defaults to the maximum length. */
  readonly saltLength?: number | undefined;
}

/** Signs with EMSA-PSS encoding (section 9.1.1). */
export function signPss(
  key: KeyObject,
  digest: Buffer,
  { hash, saltLength }: PssOptions,
  random: RandomBytes,
): Buffer {
  const bits = key.asymmetricKeyDetails!.modulusLength! - 1;
  const blockSize = Math.ceil(bits / 8) - digest.length - 1;
  const requested = saltLength === RSA_PSS_SALTLEN_DIGEST ? digest.length : (saltLength ?? -1);
  const salt = random(requested < 0 ? blockSize - 1 : requested);
  const salted = hashAll(hash, Buffer.alloc(8), digest, salt);
  const block = Buffer.concat([Buffer.alloc(blockSize - salt.length - 1), Buffer.of(1), salt]);
  const encoded = toInteger(Buffer.concat([mask(block, salted, hash), salted, Buffer.of(0xbc)]));
  const padded = toBytes(BigInt.asUintN(bits, encoded), getModulusBytes(key));
  return hostCrypto.privateEncrypt({ key, padding: RSA_NO_PADDING }, padded);
}

/** Encrypts with RSAES-OAEP (section 7.1.1). */
export function encryptOaep(
  key: KeyObject,
  message: Buffer,
  {
    hash,
    maskHash,
    label,
  }: { readonly hash: string; readonly maskHash: string; readonly label: Buffer },
  random: RandomBytes,
): Buffer {
  const labelHash = hashAll(hash, label);
  const zeros = Buffer.alloc(getModulusBytes(key) - message.length - 2 * labelHash.length - 2);
  const seed = random(labelHash.length);
  const block = mask(Buffer.concat([labelHash, zeros, Buffer.of(1), message]), seed, maskHash);
  return encryptPadded(key, [Buffer.of(0), mask(seed, block, maskHash), block]);
}

/** Encrypts with RSAES-PKCS1-v1_5 (section 7.2.1). */
export function encryptPkcs1(key: KeyObject, message: Buffer, random: RandomBytes): Buffer {
  const filler = random(getModulusBytes(key) - message.length - 3).map((byte) => byte || 1);
  return encryptPadded(key, [Buffer.of(0, 2), filler, Buffer.of(0), message]);
}

function encryptPadded(key: KeyObject, parts: readonly Uint8Array[]): Buffer {
  return hostCrypto.publicEncrypt({ key, padding: RSA_NO_PADDING }, Buffer.concat(parts));
}

function getModulusBytes(key: KeyObject): number {
  return Math.ceil(key.asymmetricKeyDetails!.modulusLength! / 8);
}

/** XORs `data` with MGF1 of `seed` (appendix B.2.1). */
function mask(data: Buffer, seed: Buffer, hash: string): Buffer {
  let stream = Buffer.alloc(0);
  for (let counter = 0n; stream.length < data.length; counter += 1n)
    stream = Buffer.concat([stream, hashAll(hash, seed, toBytes(counter, 4))]);
  return Buffer.from(data.map((byte, at) => byte ^ stream[at]!));
}

function hashAll(hash: string, ...parts: readonly Buffer[]): Buffer {
  return hostCrypto.createHash(hash).update(Buffer.concat(parts)).digest();
}
