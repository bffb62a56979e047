import { createServer } from 'node:http';

createServer((request, response) => response.writeHead(404).end()).listen(3000);
