// Stores an order and then enqueues it, so a failure between the two writes loses the job.
const { createServer, request } = require('node:http');

function call(method, url) {
  return new Promise((resolve, reject) => {
    request(url, { method, agent: false }, (response) => response.resume().on('end', resolve))
      .on('error', reject)
      .end();
  });
}

const server = createServer(async ({ url }, response) => {
  try {
    await call('GET', 'http://store/prices');
    await call('POST', `http://store${url}`);
    await call('POST', `http://queue${url}`);
  } catch {
    response.statusCode = 503;
  }
  response.end();
}).listen(3000);
process.on('SIGTERM', () => server.close());
