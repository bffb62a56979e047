import hostCrypto from 'node:crypto';
import { promisify } from 'node:util';

import { AmbientGuard } from '../../../sim/index.ts';
import { validate } from '../../node-internals/index.ts';
import { generatePrivateJwk } from '../seeded-crypto/keys.ts';
import type { SeededOperations } from '../seeded-crypto/seeded-operations.ts';

type Later = (name: string, callback: () => void) => void;
type Work = (...args: unknown[]) => unknown;
type Done = (error: Error | null, ...values: unknown[]) => void;

interface PairOptions {
  readonly namedCurve?: string;
  readonly modulusLength?: number;
  readonly publicExponent?: number;
  readonly publicKeyEncoding?: hostCrypto.PublicKeyExportOptions;
  readonly privateKeyEncoding?: hostCrypto.PrivateKeyExportOptions;
}

/** Asynchronous functions that have a synchronous variant whose name ends in `Sync`. */
const ASYNC_FUNCTIONS = ['scrypt', 'pbkdf2', 'hkdf', 'argon2', 'checkPrime'];
/** These run synchronously if they get no callback. */
const OPTIONAL_CALLBACK = ['sign', 'verify', 'diffieHellman', 'decapsulate'];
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
export function createKeyFunctions(seeded: SeededOperations, later: Later): Record<string, Work> {
  const { random } = seeded;
  const withCallback =
    (name: string, work: Work, toCallbackArgs = (value: unknown): unknown[] => [value]): Work =>
    (...args) => {
      const done = args.at(-1);
      if (typeof done !== 'function') {
        // The host throws for a missing callback before it starts any work.
        if (!OPTIONAL_CALLBACK.includes(name)) onHost(name, args);
        return work(...args);
      }
      const values = toCallbackArgs(work(...args.slice(0, -1)));
      later(name, () => {
        (done as Done)(null, ...values);
      });
      return undefined;
    };
  const host = hostCrypto as unknown as Readonly<Record<string, Work>>;
  const onHost = (name: string, args: readonly unknown[]): unknown =>
    AmbientGuard.runUnguarded(() => host[name]!(...args));
  // Calling the host's function validates the arguments.
  const generateKeySync: Work = (...args) => {
    const { symmetricKeySize = 0 } = onHost('generateKeySync', args) as hostCrypto.KeyObject;
    return hostCrypto.createSecretKey(random(symmetricKeySize));
  };
  const generateKeyPairSync: Work = (...args) => {
    const [type, options = {}] = args as [string, PairOptions?];
    validate('String', type, 'type');
    validate('Object', options, 'options');
    const { namedCurve = '', modulusLength, publicExponent = 0x1_0001 } = options;
    const name = type === 'ec' ? 'ECDSA' : type;
    const curve = CURVE_NAMES[namedCurve] ?? namedCurve;
    const algorithm = { name, namedCurve: curve, modulusLength, publicExponent };
    // A JWK cannot hold the restrictions of an RSA-PSS key.
    const jwk = type === 'rsa-pss' ? null : generatePrivateJwk(algorithm, random);
    if (jwk === null) {
      const pair = onHost('generateKeyPairSync', args);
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
  const generateKeyPair = withCallback('generateKeyPair', generateKeyPairSync, (pair) => {
    const { publicKey, privateKey } = pair as Record<'publicKey' | 'privateKey', unknown>;
    return [publicKey, privateKey];
  });
  const promised = (...args: unknown[]): Promise<unknown> =>
    new Promise((resolve) => {
      generateKeyPair(...args, (_: null, publicKey: unknown, privateKey: unknown) => {
        resolve({ publicKey, privateKey });
      });
    });
  const derived = ASYNC_FUNCTIONS.flatMap((name) => {
    const runSync: Work = (...args) => onHost(`${name}Sync`, args);
    return [
      [`${name}Sync`, runSync],
      [name, withCallback(name, runSync)],
    ] as const;
  });
  return {
    ...Object.fromEntries(derived),
    generateKeySync,
    generateKey: withCallback('generateKey', generateKeySync),
    generateKeyPairSync,
    generateKeyPair: Object.assign(generateKeyPair, { [promisify.custom]: promised }),
    sign: withCallback('sign', (...args) => {
      const hostResult = onHost('sign', args);
      return seeded.sign(...(args as [string, Buffer, unknown])) ?? hostResult;
    }),
    diffieHellman: withCallback('diffieHellman', (...args) => onHost('diffieHellman', args)),
    decapsulate: withCallback('decapsulate', (...args) => onHost('decapsulate', args)),
    verify: withCallback('verify', (...args) => onHost('verify', args)),
  };
}
