const { generateKey, generateKeyPair, generateKeyPairSync, sign, verify } = require('node:crypto');
const { promisify } = require('node:util');

generateKey('hmac', { length: 128 }, (_, key) => console.log(key.export().toString('hex')));
const pem = { format: 'pem' };
const { privateKey: text } = generateKeyPairSync('ec', {
  namedCurve: 'prime256v1',
  publicKeyEncoding: { ...pem, type: 'spki' },
  privateKeyEncoding: { ...pem, type: 'pkcs8' },
});
console.log(text.split('\n')[1]);
promisify(generateKeyPair)('ed25519').then(({ publicKey, privateKey }) => {
  const data = Buffer.from('a text');
  sign(null, data, privateKey, (_, signature) => {
    verify(null, data, publicKey, signature, (error, isRight) => console.log(error, isRight));
  });
});

const crypto = require('node:crypto');
for (const work of [
  () => crypto.scryptSync('a', 'b', 8),
  () => crypto.pbkdf2Sync('a', 'b', 1, 8, 'sha256'),
  () => Buffer.from(crypto.hkdfSync('sha256', 'a', 'b', 'c', 8)),
])
  console.log(work().toString('hex'));
