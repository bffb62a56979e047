// Responds as its environment says: ROUTES, and RESTARTED after a restart, map a route to a status,
// a body and headers. A list of those gives the responses in turn, and then repeats the last.
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { ROUTES = '{}', RESTARTED = '{}' } = process.env;
const routes = { ...JSON.parse(ROUTES), ...(existsSync('started') && JSON.parse(RESTARTED)) };
writeFileSync('started', '');

async function choose(route, text) {
  if (route === 'POST /forward') {
    const response = await fetch('http://backend:3000/work').catch(() => null);
    return [response?.ok === true || process.env.FALLBACK ? 200 : 502];
  }
  if (text.includes('mutation')) return [200, { data: null, errors: [{ message: 'Denied' }] }];
  const known = routes[route] ?? [200];
  if (!Array.isArray(known[0])) return known;
  return known.length > 1 ? known.shift() : known[0];
}

createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  const [status, body = {}, headers] = await choose(`${request.method} ${request.url}`, text);
  if (status === 'drop') request.socket.destroy();
  else if (status !== 'hold') response.writeHead(status, headers).end(JSON.stringify(body));
}).listen(3000);
