// A register behind HTTP. Its environment selects how it misbehaves.
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { hostname } from 'node:os';

const { EXITS, NO_PORT, HANGS, DELAY_MS = 0, REDIS_URL } = process.env;
if (EXITS === hostname()) {
  console.error(new Error('DATABASE_URL is missing'));
  process.exit(1);
}
if (REDIS_URL !== undefined) {
  const url = new URL(REDIS_URL);
  connect(Number(url.port), url.hostname).on('error', () => {});
}

let value = 'null';
let lastId = 0;
const server = createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (HANGS === request.url) return;
  const isPreparation = ['/health', '/login'].includes(request.url);
  response.statusCode = isPreparation ? 200 : Number(process.env[request.method] ?? 200);
  if (request.method === 'PUT' && response.statusCode === 200) value = text;
  const body = request.url === '/id' ? String((lastId += 1)) : value;
  setTimeout(() => response.end(body), Number(DELAY_MS));
});
if (NO_PORT === undefined) server.listen(3000);
else setInterval(() => console.log('waiting for the database'), 500);
