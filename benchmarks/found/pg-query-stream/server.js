// Counts the rows of a streamed query.
import { createServer } from 'node:http';
import pg from 'pg';
import QueryStream from 'pg-query-stream';

const { DATABASE_URL, HOST, PORT = 3000 } = process.env;
const logError = ({ message }) => console.error(message);
const pool = new pg.Pool({ connectionString: DATABASE_URL });
pool.on('error', logError).on('connect', (client) => client.on('error', logError));

async function countRows() {
  const client = await pool.connect();
  try {
    let count = 0;
    for await (const { one } of client.query(
      new QueryStream('select 1 as one from generate_series(1, 5)'),
    ))
      count += one;
    return count;
  } finally {
    client.release();
  }
}

createServer((_request, response) =>
  countRows().then(
    (count) => response.end(String(count)),
    ({ message }) => response.writeHead(500).end(message),
  ),
).listen(PORT, HOST);
