// Forwards each request to `api`, with no timeout and no keep-alive.
const http = require('node:http');

http
  .createServer(({ url }, response) => {
    http.get(`http://api:3000${url}`, { agent: false }, (result) => result.pipe(response));
  })
  .listen(3000);
