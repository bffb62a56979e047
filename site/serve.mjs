// `vitepress preview` listens on every interface. This server listens on loopback only.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';

import sirv from 'sirv';

const HOST = '127.0.0.1';
const DEFAULT_PORT = 7481;

/** Serves the built site under its base path, as a static host would. Returns its URL. */
export async function serveSite({ out, base, port }) {
  const serveFile = sirv(out, { dev: true });
  const notFoundPage = readFileSync(join(out, '404.html'));
  const server = createServer((request, response) => {
    const notFound = () =>
      response.writeHead(404, { 'content-type': 'text/html; charset=utf-8' }).end(notFoundPage);
    if (!request.url.startsWith(base)) return notFound();
    request.url = request.url.slice(base.length - 1);
    if (request.url.endsWith('.txt'))
      response.setHeader('content-type', 'text/plain; charset=utf-8');
    serveFile(request, response, notFound);
  });
  try {
    await once(server.listen(Number(port ?? DEFAULT_PORT), HOST), 'listening');
  } catch (error) {
    if (port !== undefined) throw error;
    await once(server.listen(0, HOST), 'listening');
  }
  return `http://${HOST}:${server.address().port}${base}`;
}
