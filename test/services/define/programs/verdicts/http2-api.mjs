import { createSecureServer } from 'node:http2';

const { STATUS = 200, GRPC_STATUS, CERTIFICATE, KEY } = process.env;
createSecureServer({ cert: CERTIFICATE, key: KEY })
  .on('stream', (stream) => {
    stream.respond({ ':status': Number(STATUS) }, { waitForTrailers: GRPC_STATUS !== undefined });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': GRPC_STATUS }));
    stream.end('reply');
  })
  .listen(443);
