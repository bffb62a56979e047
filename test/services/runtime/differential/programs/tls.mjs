import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';

import { attempt, listen, print, readPem } from '../support/helpers.mjs';

const [key, ca] = [readPem('key'), readPem('root')];
const identity = (...names) => ({ key, cert: names.map(readPem).join('') });
const describe = (socket) => [
  socket.authorized,
  socket.authorizationError,
  socket.getPeerCertificate().subject?.CN,
  socket.getPeerCertificate(true).issuerCertificate?.subject.CN,
  socket.getProtocol(),
  socket.alpnProtocol,
];
// OpenSSL 3.2 renamed its "sslv3" alerts.
const codeOf = ({ message, code = message }) =>
  code.replace(/SSL\/TLS|SSL_TLS_/, (old) => (old.endsWith('_') ? 'SSL_SSLV3_' : 'SSLV3'));

async function handshake(name, serverOptions, clientOptions, prepare) {
  const server = tls.createServer({ ...identity('server'), ...serverOptions });
  prepare?.(server);
  const serverResult = new Promise((resolve) => {
    server.on('tlsClientError', (error) => resolve(codeOf(error)));
    server.on('secureConnection', (socket) => {
      resolve([...describe(socket), socket.servername]);
      socket.on('error', () => {}).end('served');
    });
  });
  const port = await listen(server);
  const client = tls.connect({ host: '127.0.0.1', port, ca, ...clientOptions });
  const seen = [];
  client.on('secureConnect', () => seen.push(describe(client)));
  client.on('data', (data) => seen.push(String(data)));
  // Whether a refused client sees a reset or an orderly end depends on timing.
  client.on('error', (error) => error.code === 'ECONNRESET' || seen.push(codeOf(error)));
  await new Promise((resolve) => client.on('close', resolve));
  print(name, 'client:', seen);
  print(name, 'server:', await serverResult);
  await once(server.close(), 'close');
}

const mutual = { ca, requestCert: true };
const optional = { ...mutual, rejectUnauthorized: false };
await handshake('trusted', {}, { servername: 'localhost' });
await handshake('default roots', {}, { ca: undefined });
await handshake('wrong authority', {}, { ca: readPem('mallory') });
await handshake('unverified', {}, { ca: undefined, rejectUnauthorized: false });
await handshake('untrusted root', { ca }, { ca: undefined });
await handshake('wrong name', {}, { servername: 'other.test' });
await handshake('expired', identity('expired'), {});
await handshake('client certificate on a server', identity('alice'), {});
await handshake('chain', identity('indirect', 'intermediate'), {});
await handshake('incomplete chain', identity('indirect'), {});
await handshake('untrusted chain', identity('indirect', 'intermediate'), { ca: undefined });
await handshake('no root', identity('indirect'), { ca: readPem('intermediate') });
await handshake('bundle', identity('indirect'), { ca: readPem('intermediate') + ca });
await handshake('context', {}, { ca: undefined, secureContext: tls.createSecureContext({ ca }) });
await handshake('own check', {}, { checkServerIdentity: () => ({ code: 'PINNED' }) });

await handshake('mutual', mutual, identity('alice'));
await handshake('no client certificate', mutual, {});
await handshake('none in TLS 1.2', mutual, { maxVersion: 'TLSv1.2' });
await handshake('untrusted client', mutual, identity('mallory'));
await handshake('optional, none', optional, {});
await handshake('optional, untrusted', optional, identity('mallory'));
await handshake('optional, wrong purpose', optional, identity('server'));
await handshake('not requested', { ca }, identity('alice'));

await handshake('versions', { minVersion: 'TLSv1.3' }, { maxVersion: 'TLSv1.2' });
await handshake('no certificate', { key: undefined, cert: undefined }, {});
await handshake('method', { secureProtocol: 'TLSv1_2_method' }, {});
await handshake('ALPN', { ALPNProtocols: ['b', 'a'] }, { ALPNProtocols: ['a', 'b'] });
await handshake('no common protocol', { ALPNProtocols: ['a'] }, { ALPNProtocols: ['b'] });
const SNICallback = (_, done) =>
  setImmediate(done, null, tls.createSecureContext(identity('other')));
await handshake('SNI', { SNICallback }, { servername: 'other.test' });
await handshake('addContext', {}, { servername: 'other.test' }, (server) => {
  server.addContext('*.test', identity('other'));
});
await handshake('replaced', {}, {}, (server) => server.setSecureContext(identity('expired')));
print(await attempt(() => tls.createServer({ key: 'none', cert: ca })));

const fail = () => {
  throw new Error('from the callback');
};
const named = { servername: 'localhost', ALPNProtocols: ['a'] };
await handshake('SNI callback throws', { SNICallback: fail }, named);
await handshake('SNI without a context', { SNICallback: (_, done) => done(null, {}) }, named);
await handshake('ALPN callback throws', { ALPNCallback: fail }, named);
await handshake('ALPN not offered', { ALPNCallback: () => 'b' }, named);
await handshake('SNI in capitals', {}, { servername: 'OTHER.test' }, (server) => {
  server.addContext('other.test', identity('other'));
});
print(await attempt(() => tls.createServer({ ALPNCallback: fail, ALPNProtocols: ['a'] })));
print(await attempt(() => tls.connect({ port: 1, servername: '127.0.0.1' })));
print(await attempt(() => tls.connect({ port: 1, checkServerIdentity: undefined })));
print(await attempt(() => tls.setDefaultCACertificates(['no certificate'])));
tls.setDefaultCACertificates([ca, ca]);
print(tls.getCACertificates().length);

const echo = tls.createServer(identity('server'), (socket) => socket.pipe(socket));
const port = await listen(echo);
for (const isListening of [true, false]) {
  const socket = net.connect(port, '127.0.0.1');
  const client = tls.connect({ socket, servername: 'localhost' }).end('over a connecting socket');
  print(await attempt(async () => String(await client.toArray())), client.socket === socket);
  if (isListening) await once(echo.close(), 'close');
}

tls.DEFAULT_MAX_VERSION = 'TLSv1.2';
tls.checkServerIdentity = () => undefined;
await handshake('changed defaults', {}, { ca: undefined, servername: 'other.test' });
