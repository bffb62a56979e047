// Sends each response in two parts.
require('node:http')
  .createServer((_request, response) => {
    response.write('first');
    setTimeout(() => response.end('second'), 100);
  })
  .listen(80);
