import hostCrypto, { type webcrypto } from 'node:crypto';

import { HostThread } from '../../threads/host-thread.ts';
import { workerUrl } from '../../../util/package-paths.ts';
import { seededKey } from '../seeded-crypto/keys.ts';
import type { SeededOperations } from '../seeded-crypto/seeded-operations.ts';
import type { SubtleAnswer, SubtleCall, SubtleFailure } from './thread.ts';

type Later = (name: string, tell: () => void) => void;

/** The worker thread is stateless, so all processes and runs share it. */
const shared: { thread: HostThread | null } = { thread: null };

/**
 * Creates `crypto.subtle` for one process. The host implements it only asynchronously, so the
 * simulation blocks on a worker thread and delivers the result in a later event, regardless of the
 * real time taken.
 */
export function subtleOf(seeded: SeededOperations, later: Later): webcrypto.SubtleCrypto {
  const host = Object.getPrototypeOf(hostCrypto.webcrypto.subtle) as object;
  const answer = (method: string, given: readonly unknown[]): unknown => {
    const imports = method === 'generateKey' ? seededKey(given, seeded.random) : null;
    if (imports === null) {
      const ofHost = inThread(method, given);
      return seeded.repeatSubtle(method, given) ?? ofHost;
    }
    if ('secret' in imports) return inThread('importKey', imports.secret);
    return {
      publicKey: inThread('importKey', imports.publicKey),
      privateKey: inThread('importKey', imports.privateKey),
    };
  };
  const methods = Object.getOwnPropertyNames(host).filter((name) => name !== 'constructor');
  const own = methods.map((method) => {
    const value = (...given: unknown[]): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const settled = outcomeOf(() => answer(method, given));
        later(`subtle.${method}`, () => {
          if ('error' in settled) reject(settled.error);
          else resolve(settled.value);
        });
      });
    return [method, { value, configurable: true, writable: true }];
  });
  return Object.create(
    host,
    Object.fromEntries(own) as PropertyDescriptorMap,
  ) as webcrypto.SubtleCrypto;
}

function outcomeOf(work: () => unknown): { readonly value: unknown } | { readonly error: Error } {
  try {
    return { value: work() };
  } catch (error) {
    return { error: error as Error };
  }
}

function inThread(method: string, given: readonly unknown[]): unknown {
  shared.thread ??= new HostThread(workerUrl('web-crypto'));
  const call: SubtleCall = { method, given };
  const answer = shared.thread.call<SubtleAnswer>(call);
  if ('failure' in answer) throw errorOf(answer.failure);
  return answer.value;
}

function errorOf({ name, message, code }: SubtleFailure): Error {
  // Only a DOMException has a numeric code.
  if (typeof code === 'number') return new DOMException(message, name);
  const error = name === 'TypeError' ? new TypeError(message) : new Error(message);
  return code === undefined ? error : Object.assign(error, { code });
}
