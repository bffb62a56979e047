// OpenSSL uses the host's randomness for RSA keys, ECDSA nonces and RSA padding, and cannot be
// seeded. This folder computes those results from the process's seeded RNG instead. It is meant for
// simulations only: nothing here runs in constant time.

/** Returns `size` bytes from the process's seeded RNG. */
export type RandomBytes = (size: number) => Buffer;

export function toInteger(bytes: Buffer): bigint {
  return BigInt(`0x0${bytes.toString('hex')}`);
}

/** Encodes big-endian, by default in as few bytes as possible. */
export function toBytes(value: bigint, size = Math.ceil(bitLength(value) / 8)): Buffer {
  return Buffer.from(value.toString(16).padStart(size * 2, '0'), 'hex');
}

export function bitLength(value: bigint): number {
  return value.toString(2).length;
}

/**
 * Computes the modular inverse with the extended Euclidean algorithm. Returns null if `value` and
 * `modulus` share a factor.
 */
export function invert(value: bigint, modulus: bigint): bigint | null {
  let [remainder, nextRemainder] = [modulus, value % modulus];
  let [factor, nextFactor] = [0n, 1n];
  while (nextRemainder !== 0n) {
    const quotient = remainder / nextRemainder;
    [remainder, nextRemainder] = [nextRemainder, remainder - quotient * nextRemainder];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return remainder === 1n ? (factor + modulus) % modulus : null;
}
