import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import pg from 'pg';

function createPool(connectionString) {
  const pool = new pg.Pool({
    connectionString,
    connectionTimeoutMillis: 2000,
    query_timeout: 2000,
  });
  // A failover closes idle connections. The pool opens new ones.
  pool.on('error', (error) => console.error(error.message));
  // A connection that is in use emits the error itself, and its pending query fails too.
  pool.on('connect', (connection) => connection.on('error', () => {}));
  return pool;
}

export const primary = createPool(process.env.DATABASE_URL);
export const replica = createPool(process.env.REPLICA_URL);

export const SAVE = `insert into profiles values ($1, $2) on conflict (id)
  do update set version = greatest(profiles.version, excluded.version)`;
export const LOAD = 'select version from profiles where id = $1';

/** Serves `PUT /profiles/:id` and `GET /profiles/:id`. */
export function serve({ save, load }) {
  const server = createServer(async (request, response) => {
    const id = request.url.split('/')[2];
    response.setHeader('content-type', 'application/json');
    try {
      const body =
        request.method === 'PUT'
          ? await save(id, (await json(request)).version, response)
          : await load(id, request);
      response.end(JSON.stringify(body ?? {}));
    } catch (error) {
      response.writeHead(503).end(JSON.stringify({ error: error.message }));
    }
  }).listen(3000);
  process.on('SIGTERM', () => server.close(() => process.exit()));
}
