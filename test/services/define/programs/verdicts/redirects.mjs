// Responds to `/done` and `/count` with 200, and to other paths with STATUS and LOCATION, where
// `$path` stands for the path. Without LOCATION, every response is the same page.
import { createServer } from 'node:http';

const { STATUS, LOCATION } = process.env;
let count = 0;

createServer(({ url }, response) => {
  if (LOCATION === undefined) response.writeHead(200, { 'content-type': 'text/html' }).end('<p>Hi');
  else if (url === '/done') response.end('{}');
  else if (url === '/count') response.end(String((count += 1)));
  else response.writeHead(Number(STATUS), { location: LOCATION.replace('$path', url) }).end();
}).listen(3000);
