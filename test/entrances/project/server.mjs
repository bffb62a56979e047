import { createServer } from 'node:http';

let value = null;
createServer((request, response) => {
  if (request.method === 'PUT' && process.env.BUG !== 'forgets') value = 1;
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ value }));
}).listen(80);
