// Speaks just enough gRPC. `Watch` is a stream without events, and `Get` may stop responding.
import { connect, createServer } from 'node:http2';
import { setTimeout } from 'node:timers/promises';

const MESSAGE = Buffer.alloc(5);
const HEADERS = { 'content-type': 'application/grpc' };

if (process.env.ROLE === 'caller') {
  const session = connect('http://api:3000');
  const call = (path) =>
    session
      .request({ ...HEADERS, ':method': 'POST', ':path': path })
      .end(MESSAGE)
      .resume();
  call('/Stock/Watch');
  for (let count = 0; count < 3; count += 1) await setTimeout(500, call('/Stock/Get'));
} else {
  let left = Number(process.env.RESPONSES);
  const serve = (stream, headers) => {
    if (headers[':path'] === '/Stock/Watch' || left-- <= 0) return;
    stream.respond(HEADERS, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' })).end(MESSAGE);
  };
  createServer().on('stream', serve).listen(3000);
}
