const { createServer } = require('node:http');

/**
 * Starts a JSON server. `routes` maps "METHOD /path" to a function of the request body, and an
 * error becomes status 500. On SIGTERM, it finishes its requests, awaits `close` and exits.
 */
module.exports = function serve(routes, close = () => {}) {
  const server = createServer(async (request, response) => {
    let status = 200;
    let result;
    try {
      let text = '';
      for await (const chunk of request) text += chunk;
      result = await routes[`${request.method} ${request.url}`](text && JSON.parse(text));
    } catch (error) {
      console.error(error.message);
      [status, result] = [500, { error: error.message }];
    }
    if (!server.listening) response.setHeader('connection', 'close');
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(JSON.stringify(result ?? null));
  });
  require('./shutdown.cjs')(async () => {
    await new Promise((resolve) => server.close(resolve));
    await close();
  });
  return server.listen(process.env.PORT ?? 3000);
};
