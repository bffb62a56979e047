// Overview: Makes key generation, signing and padding reproducible. OpenSSL's random generator
// cannot be seeded, so these files redo the randomized steps with the process's RNG.

import hostCrypto, { KeyObject, type webcrypto } from 'node:crypto';

import { signEcdsa } from './ecdsa.ts';
import type { RandomBytes } from './integers.ts';
import { encryptOaep, encryptPkcs1, signPss } from './rsa.ts';

type Data = string | ArrayBufferView | ArrayBufferLike;

/** The options that `crypto.sign` and `crypto.publicEncrypt` accept together with a key. */
interface KeyOptions {
  readonly key?: unknown;
  readonly padding?: number;
  readonly saltLength?: number;
  readonly dsaEncoding?: string;
  readonly oaepHash?: string;
  readonly mgf1Hash?: string;
  readonly oaepLabel?: Data;
  readonly encoding?: BufferEncoding;
}

interface SubtleAlgorithm {
  readonly name: string;
  readonly hash?: string | { readonly name: string };
  readonly saltLength?: number;
  readonly label?: Data;
}

const { RSA_NO_PADDING, RSA_PKCS1_PADDING, RSA_PKCS1_PSS_PADDING } = hostCrypto.constants;
const DETERMINISTIC_KEYS: readonly unknown[] = ['rsa', 'ed25519', 'ed448'];

/**
 * Recomputes a randomized OpenSSL operation with the process's RNG. The host runs it first, so that
 * invalid arguments fail as in Node.js. Each method returns null if the host's result should be
 * used.
 */
export class SeededOperations {
  readonly random: RandomBytes;
  /** Reports that a result contains randomness from the host. */
  readonly onUnseeded: (operation: string) => void;

  constructor(random: RandomBytes, onUnseeded: (operation: string) => void) {
    this.random = random;
    this.onUnseeded = onUnseeded;
  }

  sign(algorithm: string | null | undefined, data: Data, input: unknown): Buffer | null {
    const { padding, saltLength, dsaEncoding } = Object(input) as KeyOptions;
    const key = toKeyObject(input, hostCrypto.createPrivateKey);
    const type = key.asymmetricKeyType;
    const isPss = type === 'rsa' && padding === RSA_PKCS1_PSS_PADDING;
    if (!isPss && DETERMINISTIC_KEYS.includes(type)) return null;
    const hash = algorithm ?? 'sha256';
    const digest = hostCrypto.createHash(hash).update(toBuffer(data)).digest();
    const signature = isPss
      ? signPss(key, digest, { hash, saltLength }, this.random)
      : signEcdsa(key, digest, dsaEncoding === 'ieee-p1363', this.random);
    if (signature === null) this.onUnseeded(`a signature with a key of type ${String(type)}`);
    return signature;
  }

  encrypt(input: unknown, data: Data): Buffer | null {
    const {
      padding,
      oaepHash = 'sha1',
      mgf1Hash = oaepHash,
      oaepLabel = '',
      encoding,
    } = Object(input) as KeyOptions;
    if (padding === RSA_NO_PADDING) return null;
    const key = toKeyObject(input, hostCrypto.createPublicKey);
    const message = toBuffer(data, encoding);
    if (padding === RSA_PKCS1_PADDING) return encryptPkcs1(key, message, this.random);
    const label = toBuffer(oaepLabel, encoding);
    return encryptOaep(key, message, { hash: oaepHash, maskHash: mgf1Hash, label }, this.random);
  }

  /** Recomputes a `crypto.subtle` call that has succeeded on the host. */
  repeatSubtle(method: string, args: readonly unknown[]): ArrayBuffer | null {
    const bytes = this.#repeatSubtle(method, args);
    return bytes === null ? null : new Uint8Array(bytes).buffer;
  }

  #repeatSubtle(method: string, args: readonly unknown[]): Buffer | null {
    const [input, key, data] = args as [SubtleAlgorithm | string, webcrypto.CryptoKey, Data];
    const algorithm = Object(input) as SubtleAlgorithm;
    if (method === 'sign' || method === 'encrypt') {
      const { name, hash = algorithm.hash } = key.algorithm as SubtleAlgorithm;
      const hashName = (typeof hash === 'string' ? hash : hash?.name) ?? '';
      const { saltLength, label } = algorithm;
      if (name === 'ECDSA') return this.sign(hashName, data, { key, dsaEncoding: 'ieee-p1363' });
      if (name === 'RSA-PSS')
        return this.sign(hashName, data, { key, padding: RSA_PKCS1_PSS_PADDING, saltLength });
      if (name === 'RSA-OAEP')
        return this.encrypt({ key, oaepHash: hashName, oaepLabel: label }, data);
      if (name.startsWith('ML-')) this.onUnseeded(`subtle.${method} with ${name}`);
    }
    const wrapsWithRsa =
      method === 'wrapKey' && (args[2] as webcrypto.CryptoKey).algorithm.name === 'RSA-OAEP';
    if (wrapsWithRsa || /^(?:generateKey|encapsulate)/.test(method))
      this.onUnseeded(`subtle.${method} with this algorithm`);
    return null;
  }
}

export function toBuffer(data: Data, encoding?: BufferEncoding): Buffer {
  // `crypto` reads a string with an unknown encoding as UTF-8.
  if (typeof data === 'string')
    return Buffer.from(data, Buffer.isEncoding(encoding ?? '') ? encoding : 'utf8');
  return ArrayBuffer.isView(data)
    ? Buffer.from(data.buffer, data.byteOffset, data.byteLength)
    : Buffer.from(data);
}

/** `input` is a key in any format, or an options object with a `key` property. */
function toKeyObject(input: unknown, parse: (encoded: never) => KeyObject): KeyObject {
  const key = (Object(input) as KeyOptions).key ?? input;
  if (key instanceof KeyObject) return key;
  const isCryptoKey = Object.prototype.toString.call(key) === '[object CryptoKey]';
  return isCryptoKey ? KeyObject.from(key as webcrypto.CryptoKey) : parse(input as never);
}
