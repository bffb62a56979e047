import { createServer } from 'node:http2';

createServer((request, response) => request.pipe(response)).listen(80);
