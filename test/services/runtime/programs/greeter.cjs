const { createServer } = require('node:http');

let count = 0;
const server = createServer((request, response) => {
  count += 1;
  setTimeout(() => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ path: request.url, count, at: new Date().toISOString() }));
  }, 50);
});
server.listen(8080, () => {
  console.log('listening');
});
