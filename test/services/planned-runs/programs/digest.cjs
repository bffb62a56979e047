// Sends a digest once a minute, and does not catch a failure of that request.
const { createServer, request } = require('node:http');

setInterval(() => {
  request('http://mail/digests', { method: 'POST', agent: false }, (response) =>
    response.resume(),
  ).end();
}, 60_000);

const server = createServer((_request, response) => response.end()).listen(3000);
process.on('SIGTERM', () => server.close(() => process.exit(0)));
