// A sharded store in memory. Every server accepts every key, and forwards it to its owner.
import { createServer, request } from 'node:http';
import { text } from 'node:stream/consumers';

const PORT = 8080;
const TIMEOUT_MS = 250;

function call(host, method, path, body) {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    request({ host, port: PORT, method, path, signal, agent: false }, (response) => {
      text(response).then((body) => resolve({ status: response.statusCode, body }), reject);
    })
      .on('error', reject)
      .end(body);
  });
}

export function server({ name, servers }) {
  const values = new Map();

  function execute(method, path, body) {
    if (method === 'GET')
      return values.has(path) ? { status: 200, body: values.get(path) } : { status: 404 };
    const { expected, next } = JSON.parse(body);
    if (method === 'PATCH' && JSON.stringify(expected) !== (values.get(path) ?? 'null'))
      return { status: 409 };
    values.set(path, JSON.stringify(next));
    return { status: 200 };
  }

  async function forward(owner, method, path, body) {
    try {
      const upstream = await call(owner, method, path, body);
      return { status: upstream.status, body: upstream.body };
    } catch {
      return { status: 502 };
    }
  }

  createServer(async (incoming, response) => {
    const { method, url } = incoming;
    const body = await text(incoming).catch(() => null);
    if (body === null) return;
    const owner = servers[url.charCodeAt(1) % servers.length];
    const result =
      owner === name ? execute(method, url, body) : await forward(owner, method, url, body);
    response.writeHead(result.status).end(result.body);
  }).listen(PORT);
}

export function client() {
  async function ask({ server, key }, method, command) {
    const response = await call(server, method, `/${key}`, command && JSON.stringify(command));
    if (response.status >= 500) throw new Error(`status ${response.status}`);
    return response;
  }
  return {
    async read(operation) {
      const { status, body } = await ask(operation, 'GET');
      return status === 404 ? null : JSON.parse(body);
    },
    write: (operation) => ask(operation, 'PUT', { next: operation.value }),
    async cas(operation) {
      const [expected, next] = operation.value;
      return (await ask(operation, 'PATCH', { expected, next })).status === 200;
    },
  };
}
