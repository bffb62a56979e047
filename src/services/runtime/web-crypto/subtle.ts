// Overview: Makes `crypto.subtle` deterministic by running each call to completion in a worker
// thread.

import hostCrypto, { type webcrypto } from 'node:crypto';

import { HostThread } from '../../threads/index.ts';
import { workerUrl } from '../../../util/index.ts';
import { GLOBAL_MEMBERS } from '../members/global-members.ts';
import { splitNames } from '../members/member-lists.ts';
import { generateSeededKey } from '../seeded-crypto/keys.ts';
import type { SeededOperations } from '../seeded-crypto/seeded-operations.ts';
import type { SubtleResult, SubtleCall, SubtleFailure } from './thread.ts';

type Later = (name: string, callback: () => void) => void;

const METHODS = splitNames(GLOBAL_MEMBERS['SubtleCrypto']!.simulated)
  .map((name) => name.slice('#'.length))
  .filter((name) => name in hostCrypto.webcrypto.subtle);

/** The worker thread is stateless, so all processes and runs share it. */
const shared: { thread: HostThread | null } = { thread: null };

/**
 * Creates `crypto.subtle` for one process. The host implements it only asynchronously, so the
 * simulation blocks on a worker thread and delivers the result in a later event, regardless of the
 * real time taken.
 */
export function createSubtleCrypto(seeded: SeededOperations, later: Later): webcrypto.SubtleCrypto {
  const host = Object.getPrototypeOf(hostCrypto.webcrypto.subtle) as object;
  const compute = (method: string, args: readonly unknown[]): unknown => {
    const imports = method === 'generateKey' ? generateSeededKey(args, seeded.random) : null;
    if (imports === null) {
      const hostResult = callInWorker(method, args);
      return seeded.repeatSubtle(method, args) ?? hostResult;
    }
    if ('secret' in imports) return callInWorker('importKey', imports.secret);
    return {
      publicKey: callInWorker('importKey', imports.publicKey),
      privateKey: callInWorker('importKey', imports.privateKey),
    };
  };
  const descriptors = METHODS.map((method) => {
    const value = (...args: unknown[]): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const settled = captureOutcome(() => compute(method, args));
        later(`subtle.${method}`, () => {
          if ('error' in settled) reject(settled.error);
          else resolve(settled.value);
        });
      });
    return [method, { value, configurable: true, writable: true }];
  });
  return Object.create(
    host,
    Object.fromEntries(descriptors) as PropertyDescriptorMap,
  ) as webcrypto.SubtleCrypto;
}

function captureOutcome(
  work: () => unknown,
): { readonly value: unknown } | { readonly error: Error } {
  try {
    return { value: work() };
  } catch (error) {
    return { error: error as Error };
  }
}

function callInWorker(method: string, args: readonly unknown[]): unknown {
  shared.thread ??= new HostThread(workerUrl('web-crypto'));
  const call: SubtleCall = { method, given: args };
  const compute = shared.thread.call<SubtleResult>(call);
  if ('failure' in compute) throw toError(compute.failure);
  return compute.value;
}

function toError({ name, message, code }: SubtleFailure): Error {
  // Only a DOMException has a numeric code.
  if (typeof code === 'number') return new DOMException(message, name);
  const error = name === 'TypeError' ? new TypeError(message) : new Error(message);
  return code === undefined ? error : Object.assign(error, { code });
}
