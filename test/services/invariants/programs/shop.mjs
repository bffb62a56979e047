// Accepts an order, and charges it DELAY_MS later. REPEAT_MS charges it a second time.
import { createServer, request } from 'node:http';
import { gzipSync } from 'node:zlib';

const { DELAY_MS = '100', REPEAT_MS, HAS_KEY } = process.env;
let lastId = 0;

function charge(orderId) {
  const headers = {
    'content-type': 'application/json',
    ...(HAS_KEY && { 'idempotency-key': orderId }),
  };
  request('http://payments/v1/charges', { method: 'POST', headers, agent: false }, (response) =>
    response.resume(),
  ).end(JSON.stringify({ orderId }));
}

createServer(({ method, url }, response) => {
  response.setHeader('content-type', 'application/json');
  if (url === '/cut') {
    response.write('{"id":');
    setTimeout(() => response.destroy(), 50);
  } else if (url.startsWith('/packed/')) {
    const bytes = gzipSync('{"isPacked":true}');
    response.setHeader('content-encoding', 'gzip');
    response.write(bytes.subarray(0, 5));
    response.end(bytes.subarray(5));
  } else if (url === '/refunds') response.writeHead(422).end('{"error":"too late"}');
  else if (url === '/reviews') response.end('[]');
  else if (url.startsWith('/events/')) response.write('data: 1\n\n');
  else if (url === '/feed') response.setHeader('content-type', 'text/event-stream').write(':\n\n');
  else if (url === '/docs') response.setHeader('content-type', 'text/html').end('<h1>API</h1>');
  else if (url === '/silent') return;
  else if (method === 'POST') {
    const id = (lastId += 1);
    for (const ms of [DELAY_MS, REPEAT_MS]) if (ms) setTimeout(charge, Number(ms), id);
    setTimeout(() => response.writeHead(201).end(JSON.stringify({ id })), 300);
  } else response.end(JSON.stringify({ lastId }));
}).listen(80);
