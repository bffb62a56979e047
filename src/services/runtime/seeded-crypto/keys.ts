// The key generation of node:crypto is not used because OpenSSL takes its randomness from the host.
import { createECDH, createPrivateKey, createPublicKey, type webcrypto } from 'node:crypto';

import { toInteger, type RandomBytes } from './integers.ts';
import { generateRsaKey } from './rsa.ts';

/** The `importKey` arguments for a key or key pair that was generated from the seed. */
export type Imports =
  | { readonly secret: readonly unknown[] }
  | { readonly privateKey: readonly unknown[]; readonly publicKey: readonly unknown[] };

interface KeyAlgorithm {
  readonly name: string;
  readonly length?: number;
  readonly hash?: string | { readonly name: string };
  readonly namedCurve?: string;
  readonly modulusLength?: number | undefined;
  readonly publicExponent?: number | Uint8Array;
}

const PUBLIC_USAGES: readonly unknown[] = ['verify', 'encrypt', 'wrapKey'];
const AES_BITS = [128, 192, 256];
/** The default HMAC key length, which Web Crypto defines as the hash's block size. */
const HMAC_BITS: Readonly<Record<string, number>> = {
  'SHA-1': 512,
  'SHA-256': 512,
  'SHA-384': 1024,
  'SHA-512': 1024,
};
const CURVES: Readonly<Record<string, { readonly openssl: string; readonly bytes: number }>> = {
  'P-256': { openssl: 'prime256v1', bytes: 32 },
  'P-384': { openssl: 'secp384r1', bytes: 48 },
  'P-521': { openssl: 'secp521r1', bytes: 66 },
};
/** The PKCS #8 prefix that precedes the 32 key bytes. */
const PKCS8: Readonly<Record<string, string>> = {
  ED25519: '302e020100300506032b657004220420',
  X25519: '302e020100300506032b656e04220420',
};

/**
 * Implements `generateKey` with the process's RNG. Returns null for unsupported algorithms and
 * invalid arguments.
 */
export function generateSeededKey(args: readonly unknown[], random: RandomBytes): Imports | null {
  const [requested, extractable, usages] = args;
  const algorithm = (
    typeof requested === 'string' ? { name: requested } : requested
  ) as KeyAlgorithm | null;
  if (typeof algorithm?.name !== 'string' || !Array.isArray(usages)) return null;
  const bits = secretBits(algorithm);
  if (bits !== null)
    return { secret: ['raw-secret', random(bits / 8), algorithm, extractable, usages] };
  const jwk = generatePrivateJwk(algorithm, random);
  if (jwk === null) return null;
  const publicJwk = createPublicKey({ key: jwk, format: 'jwk' }).export({ format: 'jwk' });
  const isPublic = (usage: unknown): boolean => PUBLIC_USAGES.includes(usage);
  const privateUsages = usages.filter((usage) => !isPublic(usage));
  return {
    privateKey: ['jwk', jwk, algorithm, extractable, privateUsages],
    publicKey: ['jwk', publicJwk, algorithm, true, usages.filter(isPublic)],
  };
}

function secretBits({ name, length, hash }: KeyAlgorithm): number | null {
  if (/^aes-/i.test(name)) return AES_BITS.includes(length!) ? length! : null;
  if (!/^hmac$/i.test(name)) return null;
  const hashName = (typeof hash === 'string' ? hash : hash?.name)?.toUpperCase() ?? '';
  const bits = length ?? HMAC_BITS[hashName] ?? 0;
  return bits > 0 && bits % 8 === 0 ? bits : null;
}

/** Generates a private RSA, EC, Ed25519 or X25519 key. Returns null for other key types. */
export function generatePrivateJwk(
  { name, namedCurve = '', modulusLength = 0, publicExponent = 0 }: KeyAlgorithm,
  random: RandomBytes,
): webcrypto.JsonWebKey | null {
  if (/^rsa/i.test(name)) {
    const isNumber = typeof publicExponent === 'number';
    const exponent = isNumber ? BigInt(publicExponent) : toInteger(Buffer.from(publicExponent));
    return generateRsaKey(modulusLength, exponent, random);
  }
  const prefix = PKCS8[name.toUpperCase()];
  if (prefix !== undefined) {
    const key = Buffer.concat([Buffer.from(prefix, 'hex'), random(32)]);
    return createPrivateKey({ key, format: 'der', type: 'pkcs8' }).export({ format: 'jwk' });
  }
  const curve = /^ecd(?:sa|h)$/i.test(name) ? CURVES[namedCurve] : undefined;
  if (curve === undefined) return null;
  const { openssl, bytes } = curve;
  const secret = random(bytes);
  // Keep the secret nonzero and below the order of every curve.
  secret[0] = 0;
  secret[bytes - 1]! |= 1;
  const pair = createECDH(openssl);
  pair.setPrivateKey(secret);
  const point = pair.getPublicKey();
  const [x, y] = [point.subarray(1, 1 + bytes), point.subarray(1 + bytes)];
  const text = (part: Buffer): string => part.toString('base64url');
  return { kty: 'EC', crv: namedCurve, x: text(x), y: text(y), d: text(secret) };
}
