// A register whose reads lag 300 ms behind its writes. It reads through an HTTP request to itself,
// like a store with a replica.
import { createServer, get } from 'node:http';

let old = null;

createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (request.url === '/replica') return response.end(JSON.stringify(old));
  if (request.method === 'POST') {
    setTimeout(() => (old = JSON.parse(text)), 300);
    return response.end();
  }
  get('http://store:3000/replica', (answer) => answer.pipe(response));
}).listen(3000);
