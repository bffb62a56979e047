// An HTTP dependency that streams its response: five lines, one every 50 ms.
const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');

const server = createServer(async (request, response) => {
  response.writeHead(200, { 'content-type': 'text/plain' });
  for (let line = 1; line <= 5; line += 1) {
    response.write(`line ${line}\n`);
    await sleep(50);
  }
  response.end();
});
server.listen(3000);
require('./shutdown.cjs')(() => new Promise((resolve) => server.close(resolve)));
