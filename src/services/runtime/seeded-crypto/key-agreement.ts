import hostCrypto from 'node:crypto';

import type { SeededOperations } from './seeded-operations.ts';
import { wrapClass } from './wrap-class.ts';

type Encoding = BufferEncoding;

/**
 * Creates the key agreement functions of `crypto`. ECDH keys are derived from the seed, and the
 * others are reported.
 */
export function createKeyAgreement({
  random,
  onUnseeded,
}: SeededOperations): Record<string, unknown> {
  const seedKeys = (ecdh: hostCrypto.ECDH): hostCrypto.ECDH => {
    const generateKeys = (encoding?: Encoding, format?: hostCrypto.ECDHKeyFormat): unknown => {
      // The length of any public key gives the size of the curve.
      ecdh.setPrivateKey(Buffer.of(1));
      const key = random((ecdh.getPublicKey().length - 1) / 2);
      // Callers expect a key of full length where the curve's order allows one.
      key[0] = 1;
      try {
        ecdh.setPrivateKey(key);
      } catch {
        ecdh.setPrivateKey(key.subarray(3));
      }
      return ecdh.getPublicKey(encoding!, format);
    };
    return Object.defineProperty(ecdh, 'generateKeys', { value: generateKeys, writable: true });
  };
  const noted = (
    [
      'DiffieHellman',
      'DiffieHellmanGroup',
      'createDiffieHellman',
      'createDiffieHellmanGroup',
      'getDiffieHellman',
    ] as const
  ).map((name): [string, unknown] => [
    name,
    wrapClass(hostCrypto[name], (exchange: object) => {
      onUnseeded(`crypto.${name}`);
      return exchange;
    }),
  ]);
  return {
    ECDH: wrapClass(hostCrypto.ECDH, seedKeys),
    createECDH: wrapClass(hostCrypto.createECDH, seedKeys),
    ...Object.fromEntries(noted),
  };
}
