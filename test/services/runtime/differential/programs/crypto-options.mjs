// Options of the operations that splitbrain computes itself, to take their randomness from the seed.
import crypto from 'node:crypto';

const { privateKey, publicKey } = crypto.generateKeyPairSync('rsa', { modulusLength: 1_024 });
const hashes = { oaepHash: 'sha256', mgf1Hash: 'sha1' };
const encrypted = crypto.publicEncrypt({ key: publicKey, ...hashes }, Buffer.from('mgf1Hash'));
console.log(String(crypto.privateDecrypt({ key: privateKey, ...hashes }, encrypted)));

const key = await crypto.subtle.generateKey({ name: 'AES-OCB', length: 128 }, false, ['encrypt']);
console.log(key.algorithm);
