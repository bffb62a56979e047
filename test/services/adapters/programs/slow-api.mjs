// An HTTP service with keys and accounts in memory. It starts late, and a job opens its accounts.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const values = {};
const routes = {
  '/read': ({ key }) => values[key]?.toString(),
  '/write': ({ key, value }) => (values[key] = value),
  '/audit': () => values,
  '/transfer': ({ from, to, amount }) => {
    if (values[from] < amount) return false;
    values[from] -= amount;
    values[to] += amount;
    return true;
  },
};
const server = createServer(async (request, response) => {
  const body = await json(request).catch(() => null);
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ result: body && routes[request.url](body) }));
});
setTimeout(() => server.listen(80), 3_000);
