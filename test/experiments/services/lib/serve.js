// The HTTP server of the services that use no framework.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

export const IS_BUGGY = process.env.VARIANT === 'buggy';

export const logError = (error) => console.error(error.message);

/** Serves routes such as `GET /items/:id`. A handler returns `[status, body]`; an error is a 503. */
export function serve(routes) {
  const table = Object.entries(routes).map(([route, handle]) => ({
    pattern: new RegExp(`^${route.replace(/:(\w+)/g, '(?<$1>[^/]+)')}$`),
    handle,
  }));

  async function dispatch(request) {
    const { pathname, searchParams: query } = new URL(request.url, 'http://api');
    const body = JSON.parse((await text(request)) || '{}');
    for (const { pattern, handle } of table) {
      const match = pattern.exec(`${request.method} ${pathname}`);
      if (match) return handle({ params: match.groups, query, headers: request.headers, body });
    }
    return [404, { error: 'not found' }];
  }

  const server = createServer(async (request, response) => {
    const [status, body] = await dispatch(request).catch((error) => {
      logError(error);
      return [503, { error: 'service unavailable' }];
    });
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  });
  listen(server);
}

/** Listens on port 3000, and drains requests on SIGTERM. */
export function listen(server) {
  const listener = server.listen(3000);
  process.once('SIGTERM', () => listener.close(() => process.exit()));
}
