import { once } from 'node:events';
import { connect, createSecureServer, createServer } from 'node:http2';
import { get } from 'node:https';
import { text } from 'node:stream/consumers';

import { listen, print, readPem } from '../support/helpers.mjs';

const [key, ca] = [readPem('key'), readPem('root')];
const client = { key, ca, cert: readPem('alice') };
async function answer(request, response) {
  const name = request.socket.getPeerCertificate?.().subject.CN;
  response.end(`${request.httpVersion} ${name} ${(await text(request)).length}`);
}
const servers = {
  http: createServer(answer),
  https: createSecureServer(
    { key, ca, cert: readPem('server'), requestCert: true, allowHTTP1: true },
    answer,
  ),
};

for (const [scheme, server] of Object.entries(servers)) {
  const url = `${scheme}://127.0.0.1:${await listen(server)}`;
  const session = connect(url, client);
  const stream = session.request({ ':method': 'POST' }).end('x'.repeat(200_000));
  const [headers] = await once(stream, 'response');
  print(scheme, headers[':status'], await text(stream), session.alpnProtocol);
  session.close();
  await once(session, 'close');
  if (scheme === 'https')
    print(await text((await once(get(url, { ...client, agent: false }), 'response'))[0]));
  server.close();
}
