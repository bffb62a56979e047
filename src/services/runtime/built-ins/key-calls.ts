import hostCrypto from 'node:crypto';
import { promisify } from 'node:util';

import { AmbientGuard } from '../../../sim/guard/guard.ts';
import { privateJwk } from '../seeded-crypto/keys.ts';
import type { SeededOperations } from '../seeded-crypto/seeded-operations.ts';

type Later = (name: string, tell: () => void) => void;
type Work = (...given: unknown[]) => unknown;
type Done = (error: Error | null, ...values: unknown[]) => void;

interface PairOptions {
  readonly namedCurve?: string;
  readonly modulusLength?: number;
  readonly publicExponent?: number;
  readonly publicKeyEncoding?: hostCrypto.KeyExportOptions<'pem'>;
  readonly privateKeyEncoding?: hostCrypto.KeyExportOptions<'pem'>;
}

/** Asynchronous functions that have a synchronous variant whose name ends in `Sync`. */
const DERIVING = ['scrypt', 'pbkdf2', 'hkdf', 'argon2', 'checkPrime'];
/** Maps OpenSSL curve names to their NIST names. */
const CURVE_NAMES: Readonly<Record<string, string>> = {
  prime256v1: 'P-256',
  secp384r1: 'P-384',
  secp521r1: 'P-521',
};

/**
 * Creates the key-related `crypto` functions. Work that Node.js does in its thread pool runs
 * synchronously here, and the callback fires in a later event.
 */
export function keyCalls(seeded: SeededOperations, later: Later): Record<string, Work> {
  const { random } = seeded;
  const toldLater =
    (name: string, work: Work, valuesOf = (value: unknown): unknown[] => [value]): Work =>
    (...given) => {
      const done = given.at(-1);
      if (typeof done !== 'function') return work(...given);
      const values = valuesOf(work(...given.slice(0, -1)));
      later(name, () => {
        (done as Done)(null, ...values);
      });
      return undefined;
    };
  const host = hostCrypto as unknown as Readonly<Record<string, Work>>;
  const onHost = (name: string, given: readonly unknown[]): unknown =>
    AmbientGuard.asTool(() => host[name]!(...given));
  // Calling the host's function validates the arguments.
  const generateKeySync: Work = (...given) => {
    const { symmetricKeySize = 0 } = onHost('generateKeySync', given) as hostCrypto.KeyObject;
    return hostCrypto.createSecretKey(random(symmetricKeySize));
  };
  const generateKeyPairSync: Work = (...given) => {
    const [type, options = {}] = given as [string, PairOptions?];
    const { namedCurve = '', modulusLength, publicExponent = 0x1_0001 } = options;
    const name = type === 'ec' ? 'ECDSA' : type;
    const curve = CURVE_NAMES[namedCurve] ?? namedCurve;
    const algorithm = { name, namedCurve: curve, modulusLength, publicExponent };
    // A JWK cannot hold the restrictions of an RSA-PSS key.
    const jwk = type === 'rsa-pss' ? null : privateJwk(algorithm, random);
    if (jwk === null) {
      const pair = onHost('generateKeyPairSync', given);
      seeded.onUnseeded(`a new key of type ${type}`);
      return pair;
    }
    const privateKey = hostCrypto.createPrivateKey({ key: jwk, format: 'jwk' });
    const publicKey = hostCrypto.createPublicKey(privateKey);
    const { publicKeyEncoding: open, privateKeyEncoding: secret } = options;
    return {
      publicKey: open === undefined ? publicKey : publicKey.export(open),
      privateKey: secret === undefined ? privateKey : privateKey.export(secret),
    };
  };
  const generateKeyPair = toldLater('generateKeyPair', generateKeyPairSync, (pair) => {
    const { publicKey, privateKey } = pair as hostCrypto.KeyPairKeyObjectResult;
    return [publicKey, privateKey];
  });
  const promised = (...given: unknown[]): Promise<unknown> =>
    new Promise((resolve) => {
      generateKeyPair(...given, (_: null, publicKey: unknown, privateKey: unknown) => {
        resolve({ publicKey, privateKey });
      });
    });
  const derived = DERIVING.filter((name) => `${name}Sync` in host).flatMap((name) => {
    const atOnce: Work = (...given) => onHost(`${name}Sync`, given);
    return [
      [`${name}Sync`, atOnce],
      [name, toldLater(name, atOnce)],
    ] as const;
  });
  return {
    ...Object.fromEntries(derived),
    generateKeySync,
    generateKey: toldLater('generateKey', generateKeySync),
    generateKeyPairSync,
    generateKeyPair: Object.assign(generateKeyPair, { [promisify.custom]: promised }),
    sign: toldLater('sign', (...given) => {
      const ofHost = onHost('sign', given);
      return seeded.sign(...(given as [string, Buffer, unknown])) ?? ofHost;
    }),
    diffieHellman: toldLater('diffieHellman', (...given) => onHost('diffieHellman', given)),
    verify: toldLater('verify', (...given) => onHost('verify', given)),
  };
}
