// OpenSSL would open the URL of a private key on the real machine.

import hostCrypto, { type KeyObject } from 'node:crypto';
import type * as nodeFs from 'node:fs';

import type { ProcessContext } from '../process-context.ts';
import { rejectFeature } from './unsupported-apis.ts';

interface KeyOptions {
  readonly key?: unknown;
  readonly passphrase?: string | Buffer;
}

/** Returns its argument, with a key object in place of the URL of a key. */
export type LoadKey = (input: unknown) => unknown;

const DER_TYPES = ['pkcs8', 'pkcs1', 'sec1'] as const;

export function createKeyLoader(context: ProcessContext, fs: () => typeof nodeFs): LoadKey {
  const read = (url: URL, { passphrase }: KeyOptions): KeyObject => {
    if (url.protocol !== 'file:')
      throw rejectFeature(context, `a key from a ${url.protocol} URL`, 'Use a key in a file.');
    const key = fs().readFileSync(url);
    const secret = passphrase === undefined ? {} : { passphrase };
    for (const type of key.includes('-----BEGIN') ? [] : DER_TYPES)
      try {
        return hostCrypto.createPrivateKey({ key, format: 'der', type, ...secret });
      } catch {
        // Only the attempt tells the structure of a DER file.
      }
    return hostCrypto.createPrivateKey({ key, ...secret });
  };
  return (input) => {
    if (input instanceof URL) return read(input, {});
    const options = Object(input) as KeyOptions;
    return options.key instanceof URL ? { ...options, key: read(options.key, options) } : input;
  };
}

/** Wraps each function of `crypto` that accepts the URL of a key, except those of `Sign`. */
export function acceptKeyUrls(exports: Record<string, unknown>, loadKey: LoadKey): object {
  const wrap = (name: string, convert: (args: unknown[]) => unknown[]): [string, unknown] => {
    const work = (exports[name] ?? Reflect.get(hostCrypto, name)) as (...all: unknown[]) => unknown;
    return [name, (...args: unknown[]) => work(...convert(args))];
  };
  const at = (position: number) => (args: unknown[]) =>
    args.map((value, index) => (index === position ? loadKey(value) : value));
  const createPrivateKey = (input: KeyOptions): unknown => {
    const loaded = loadKey(input) as KeyOptions;
    return loaded === input ? hostCrypto.createPrivateKey(input as never) : (loaded.key ?? loaded);
  };
  return {
    createPrivateKey,
    ...Object.fromEntries([
      ...['privateDecrypt', 'privateEncrypt', 'decapsulate'].map((name) => wrap(name, at(0))),
      wrap('sign', at(2)),
      wrap('diffieHellman', ([options, ...rest]) => {
        const { privateKey } = Object(options) as { privateKey?: unknown };
        const loaded = loadKey(privateKey);
        return [
          loaded === privateKey ? options : { ...(options as object), privateKey: loaded },
          ...rest,
        ];
      }),
    ]),
  };
}
