import { Socket } from 'node:net';
import pg from 'pg';

import { logError } from './process.js';

export const DATABASE_URL = 'postgres://app:secret@db/app';

/** With `query_timeout`, an ORM could reuse a connection whose transaction is still open. */
function createSocket() {
  const socket = new Socket();
  return socket.setTimeout(8000, () => socket.destroy(new Error('the database is silent')));
}

export const DRIVER_OPTIONS = {
  stream: createSocket,
  connectionTimeoutMillis: 3000,
  idle_in_transaction_session_timeout: 5000,
};

export function createPool() {
  const pool = new pg.Pool({ connectionString: DATABASE_URL, max: 5, ...DRIVER_OPTIONS });
  return pool.on('error', logError).on('connect', (client) => client.on('error', logError));
}

/** Destroys the connection if the transaction fails, which rolls it back. */
export async function runTransaction(pool, work) {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const result = await work(client);
    await client.query('commit');
    client.release();
    return result;
  } catch (error) {
    client.release(error);
    throw error;
  }
}
