import { createECDH, type KeyObject } from 'node:crypto';

import { bitLength, invert, toBytes, toInteger, type RandomBytes } from './integers.ts';

/** The order of each curve's base point, by OpenSSL's name (SEC 2, section 2). */
const ORDERS: Readonly<Record<string, bigint>> = {
  prime256v1: 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n,
  secp256k1: 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n,
  secp384r1:
    0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973n,
  secp521r1:
    0x1fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffa51868783bf2f966b7fcc0148f709a5d03bb5c9b8899c47aebb6fb71e91386409n,
};

/**
 * Signs as in SEC 1, section 4.1.3. With `isRaw`, r and s are concatenated instead of DER-encoded.
 * Returns null for an unsupported curve.
 */
export function signEcdsa(
  key: KeyObject,
  digest: Buffer,
  isRaw: boolean,
  random: RandomBytes,
): Buffer | null {
  const curve = key.asymmetricKeyDetails?.namedCurve ?? '';
  const order = ORDERS[curve];
  if (order === undefined) return null;
  const size = toBytes(order).length;
  const secret = toInteger(Buffer.from(key.export({ format: 'jwk' }).d!, 'base64url'));
  const message = toInteger(digest) >> BigInt(Math.max(0, digest.length * 8 - bitLength(order)));
  const nonce = (toInteger(random(size + 8)) % (order - 1n)) + 1n;
  // The nonce times the base point equals the nonce's public key, which ECDH computes.
  const point = createECDH(curve);
  point.setPrivateKey(toBytes(nonce, size));
  const r = toInteger(point.getPublicKey().subarray(1, 1 + size)) % order;
  const s = (invert(nonce, order)! * (message + r * secret)) % order;
  if (isRaw) return Buffer.concat([toBytes(r, size), toBytes(s, size)]);
  return encodeDer(0x30, Buffer.concat([encodeInteger(r), encodeInteger(s)]));
}

/** Encodes a DER integer, leaving room for the sign bit. */
function encodeInteger(value: bigint): Buffer {
  return encodeDer(0x02, toBytes(value, Math.floor(bitLength(value) / 8) + 1));
}

function encodeDer(tag: number, content: Buffer): Buffer {
  const length = content.length < 0x80 ? [content.length] : [0x81, content.length];
  return Buffer.concat([Buffer.of(tag, ...length), content]);
}
