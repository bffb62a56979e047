import { createHash } from 'node:crypto';

const { subtle } = crypto;
const hex = (bytes) => Buffer.from(bytes).toString('hex');
const text = new TextEncoder().encode('a text');

setImmediate(() => console.log('an immediate comes first'));
console.log(
  hex(await subtle.digest('SHA-256', text)) === createHash('sha256').update(text).digest('hex'),
);

for (const [algorithm, usages] of [
  [{ name: 'HMAC', hash: 'SHA-256' }, ['sign', 'verify']],
  ['Ed25519', ['sign', 'verify']],
  [{ name: 'ECDSA', namedCurve: 'P-256' }, ['sign', 'verify']],
]) {
  const made = await subtle.generateKey(algorithm, true, usages);
  const { privateKey = made, publicKey = made } = made;
  const how = { name: privateKey.algorithm.name, hash: 'SHA-256' };
  const signature = await subtle.sign(how, privateKey, text);
  const isRight = await subtle.verify(how, publicKey, signature, text);
  const { k, d } = await subtle.exportKey('jwk', privateKey);
  console.log(how.name, privateKey instanceof CryptoKey, isRight, k ?? d);
}

const secret = await subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt']);
for (const work of [
  () => subtle.exportKey('raw', secret),
  () => subtle.digest('MD4', text),
  () => subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['encrypt']),
  () => subtle.digest('SHA-256', 'no bytes'),
])
  await work().catch((error) => console.log(error.constructor.name, error.name, error.code));
