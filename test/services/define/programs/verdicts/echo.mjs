// Responds with the request that it received. Each `set` in the query becomes a `set-cookie` header.
import { createServer } from 'node:http';

let aborted = 0;
createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  const { pathname, searchParams } = new URL(request.url, 'http://echo');
  if (pathname === '/hang') return void response.on('close', () => (aborted += 1));
  if (pathname === '/call')
    text = await fetch('http://local:3000').then(
      () => 'reached',
      () => 'refused',
    );
  response.setHeader('set-cookie', searchParams.getAll('set'));
  response.setHeader('x-served-by', 'echo');
  response.end(JSON.stringify({ ...request.headers, text, aborted }));
}).listen(3000, process.env.HOST);
