import crypto from 'node:crypto';
import perfHooks from 'node:perf_hooks';

import { serviceGlobal } from '../isolation/service-global.ts';

/** The start of an Ed25519 key in PKCS #8, which any 32 bytes complete. See RFC 8410. */
const KEY_PREFIX = '302e020100300506032b657004220420';

/** Early releases of Node.js 26 lack some factories, and then the class is empty. */
const call = (owner: object, name: string, ...args: unknown[]): object =>
  (Reflect.get(owner, name) as ((...all: unknown[]) => object) | undefined)?.(...args) ??
  (Object.create({}) as object);
const evaluate = (source: string): object => serviceGlobal.eval(source) as object;

const createSamples = (privateKey: crypto.KeyObject) => ({
  ArrayIterator: evaluate('[].values()'),
  AsyncFunction: evaluate('async () => {}'),
  AsyncGenerator: evaluate('(async function* () {}).prototype'),
  AsyncGeneratorFunction: evaluate('(async function* () {})'),
  Generator: evaluate('(function* () {}).prototype'),
  GeneratorFunction: evaluate('(function* () {})'),
  IteratorHelper: evaluate('[].values().drop(0)'),
  Mac: call(crypto, 'createMac', 'hmac', Buffer.alloc(1), { digest: 'sha256' }),
  MapIterator: evaluate('new Map().keys()'),
  PrivateKeyObject: privateKey,
  PublicKeyObject: crypto.createPublicKey(privateKey),
  RecordableHistogram: perfHooks.createHistogram({ figures: 1, highest: 2 }),
  RegExpStringIterator: evaluate("''.matchAll(/./g)"),
  SecretKeyObject: crypto.createSecretKey(Buffer.alloc(1)),
  SetIterator: evaluate('new Set().keys()'),
  SlidingWindowHistogram: call(perfHooks, 'createSlidingWindowHistogram', {
    chunks: 1,
    recordsPerChunk: 1,
    figures: 1,
    highest: 2,
  }),
  StringIterator: evaluate("''[Symbol.iterator]()"),
});

type HiddenClasses = Readonly<
  Record<keyof ReturnType<typeof createSamples>, { readonly prototype: object }>
>;

let classes: HiddenClasses | undefined;

/** Returns the classes of the host that no module exports, but whose instances a process can get. */
export function getHiddenClasses(): HiddenClasses {
  if (classes !== undefined) return classes;
  const key = Buffer.from(KEY_PREFIX + '00'.repeat(32), 'hex');
  const samples = createSamples(crypto.createPrivateKey({ key, format: 'der', type: 'pkcs8' }));
  const entries = Object.entries(samples).map(([name, sample]) => [
    name,
    { prototype: Reflect.getPrototypeOf(sample) },
  ]);
  return (classes = Object.fromEntries(entries) as HiddenClasses);
}
