const { createServer } = require('node:http');

const STALLED_MS = 15_000;
/** The start time of each response that is still open. */
const openResponses = new Map();
const countStalled = () =>
  [...openResponses.values()].filter((startMs) => Date.now() - startMs > STALLED_MS).length;

import('httpxy').then(({ createProxyServer }) => {
  const proxy = createProxyServer({ target: 'http://reports:3000', proxyTimeout: 3000 });

  async function forward(request, response) {
    openResponses.set(response, Date.now());
    response.on('close', () => openResponses.delete(response));
    try {
      await proxy.web(request, response);
    } catch (error) {
      console.error(error.message);
      if (response.headersSent) response.destroy();
      else response.writeHead(502).end();
    }
  }

  const server = createServer((request, response) =>
    request.url === '/metrics'
      ? response.end(JSON.stringify({ stalled: countStalled() }))
      : forward(request, response),
  );
  server.listen(3000);
  require('../../common/shutdown.cjs')(() => new Promise((resolve) => server.close(resolve)));
});
