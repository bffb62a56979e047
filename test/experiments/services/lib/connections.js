// Clients with the timeouts and error listeners that a production service has.
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

import { logError } from './serve.js';

export const requirePackage = createRequire(new URL('../../../packages/', import.meta.url));

/**
 * Does not send a command again after a reconnect, because it may have run already. Keep-alive
 * probes would fill the idle hour of an experiment with events.
 */
export function connectRedis() {
  const Redis = requirePackage('ioredis');
  const options = { commandTimeout: 2000, keepAlive: null, autoResendUnfulfilledCommands: false };
  return new Redis({ host: 'redis', ...options }).on('error', logError);
}

export async function connectMongodb() {
  const { MongoClient } = requirePackage('mongodb');
  const options = { connectTimeoutMS: 3000, socketTimeoutMS: 5000, serverSelectionTimeoutMS: 5000 };
  return (await MongoClient.connect('mongodb://db/app', { maxPoolSize: 5, ...options })).db();
}

export function connectPostgres() {
  const { Pool } = requirePackage('pg');
  const pool = new Pool({
    connectionString: 'postgres://app:secret@db/app',
    max: 4,
    connectionTimeoutMillis: 3000,
    query_timeout: 3000,
    idle_in_transaction_session_timeout: 5000,
  });
  return pool.on('error', logError).on('connect', (client) => client.on('error', logError));
}

/** Destroys the connection if the transaction fails, which rolls it back. */
export async function runTransaction(pool, work, isolation = 'read committed') {
  const client = await pool.connect();
  try {
    await client.query(`begin isolation level ${isolation}`);
    const result = await work(client);
    await client.query('commit');
    client.release();
    return result;
  } catch (error) {
    client.release(error);
    throw error;
  }
}

/** Opens a channel with a durable queue. The process exits, and is restarted, if it closes. */
export async function connectRabbitmq(queue) {
  const amqp = requirePackage('amqplib');
  const connection = await amqp.connect('amqp://broker?heartbeat=5', { timeout: 3000 });
  connection.on('error', logError).on('close', () => process.exit(1));
  const channel = (await connection.createConfirmChannel()).on('error', logError);
  await channel.assertQueue(queue, { durable: true });
  return channel;
}

/** Calls a third-party API: a POST if there is a body, and otherwise a GET. */
export async function callApi(url, body, headers = {}) {
  const response = await fetch(url, {
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(2000),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`${url} responded with ${response.status}`);
  return JSON.parse(text || 'null');
}

/** Runs a background task until the process exits. */
export async function poll(intervalMs, task) {
  for (;;) {
    await sleep(intervalMs);
    await task().catch(logError);
  }
}
