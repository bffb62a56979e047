import hostCrypto from 'node:crypto';

import type { LoadKey } from '../built-ins/key-urls.ts';
import { toBuffer, type SeededOperations } from './seeded-operations.ts';

/** The exports of `crypto` that sign a stream or encrypt with a public key. */
export function createSigningExports(
  seeded: SeededOperations,
  loadKey: LoadKey,
): Record<string, unknown> {
  /** Buffers the signed data, because the host's `Sign` object does not expose its digest. */
  function createSign(algorithm: string, options?: object): hostCrypto.Sign {
    const host = hostCrypto.createSign(algorithm, options);
    const chunks: Buffer[] = [];
    const update = (data: string, encoding?: BufferEncoding): hostCrypto.Sign => {
      hostCrypto.Sign.prototype.update.call(host, data, encoding!);
      chunks.push(Buffer.from(toBuffer(data, encoding)));
      return host;
    };
    const write = (data: string, encoding: BufferEncoding, done: () => void): void => {
      update(data, encoding);
      done();
    };
    const sign = (input: unknown, encoding?: BufferEncoding | 'buffer'): unknown => {
      const key = loadKey(input);
      const hostResult = Reflect.apply(Reflect.get(hostCrypto.Sign.prototype, 'sign'), host, [
        key,
      ]) as Buffer;
      const signature = seeded.sign(algorithm, Buffer.concat(chunks), key) ?? hostResult;
      return !encoding || encoding === 'buffer' ? signature : signature.toString(encoding);
    };
    return Object.assign(host, { update, _write: write, sign });
  }

  const publicEncrypt = (key: hostCrypto.KeyObject, data: Buffer): Buffer => {
    const hostResult = hostCrypto.publicEncrypt(key, data);
    return seeded.encrypt(key, data) ?? hostResult;
  };
  const create = (args: unknown[]): hostCrypto.Sign => createSign(...(args as [string]));
  const Sign = new Proxy(hostCrypto.Sign, {
    apply: (_type, _self, args) => create(args),
    construct: (_type, args) => create(args),
  });
  return { Sign, createSign, publicEncrypt };
}
