// Replace this import with your store and its client.
import { call, startStore } from './store.mjs';

/**
 * Runs on each server, and again after each restart.
 * @param {import('splitbrain').ReplicaContext} context
 */
export function server({ name, servers, directory }) {
  startStore({ name, members: servers, directory });
}

/**
 * Runs on each client. For an embedded store, remove it and return the operations from `server`.
 * @returns {import('splitbrain').StoreOperations}
 */
export function client() {
  const ask = async ({ server, key, refuse }, command) => {
    const reply = await call(server, { key, ...command });
    // refuse() says that the attempt had no effect. After any other error, the outcome is unknown.
    return reply.wrongServer ? refuse('wrong server') : reply.result;
  };
  return {
    read: (request) => ask(request, {}),
    write: (request) => ask(request, { next: request.value }),
    cas: (request) => ask(request, { expected: request.value[0], next: request.value[1] }),
  };
}
