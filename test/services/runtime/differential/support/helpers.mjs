import { once } from 'node:events';
import { readFileSync } from 'node:fs';

export function block(ms) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/** Returns the port. */
export async function listen(server, options = { host: '127.0.0.1' }) {
  await once(server.listen({ port: 0, ...options }), 'listening');
  return server.address().port;
}

/** Returns the result of `work`, or the code or name of the error that it throws. */
export async function attempt(work) {
  try {
    return await work();
  } catch (error) {
    return typeof error.code === 'string' ? error.code : error.name;
  }
}

export function print(...values) {
  console.log(...values.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))));
}

/**
 * All certificates are for `key` and valid from 2020 to 2120, except `expired`. `root` issued them,
 * except `indirect` (by `intermediate`) and `mallory` (self-signed). `alice` and `mallory` are for
 * clients.
 */
export function readPem(name) {
  return readFileSync(new URL(`certificates/${name}.pem`, import.meta.url), 'utf8');
}
