// Responds with a gzip-compressed body.
const { createServer } = require('node:http');
const { createGzip } = require('node:zlib');

createServer((request, response) => {
  response.setHeader('content-encoding', 'gzip');
  const packing = createGzip();
  packing.pipe(response);
  packing.end(`${request.url} `.repeat(3));
}).listen(3000);
