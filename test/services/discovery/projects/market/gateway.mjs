// Passes requests on without a framework, and changes their paths. Most need a login.

import { createServer, request } from 'node:http';

const TARGETS = [
  ['/people', 'http://accounts:3000'],
  ['/shop', 'http://orders:3000/v1'],
  ['/catalog', 'http://catalog:3000'],
];

createServer((incoming, response) => {
  const { method, url, headers } = incoming;
  if (!/^\/people\//.test(url) && headers.authorization === undefined)
    return void response.writeHead(401).end();
  const [prefix, base] = TARGETS.find(([one]) => url.startsWith(`${one}/`)) ?? [];
  if (base === undefined) return void response.writeHead(404).end();
  const outgoing = request(base + url.slice(prefix.length), { method, headers }, (reply) => {
    reply.pipe(response.writeHead(reply.statusCode, reply.headers));
  });
  incoming.pipe(outgoing.on('error', () => response.destroy()));
}).listen(8080);
