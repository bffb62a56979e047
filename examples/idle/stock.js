// The stock service. Like most non-Node.js servers, it closes idle connections without announcing
// its timeout.
import { createServer } from 'node:http';

const server = createServer((_, response) => {
  response.setHeader('connection', 'keep-alive');
  response.end('7');
});
server.keepAliveTimeout = 1_000;
server.listen(3000);
