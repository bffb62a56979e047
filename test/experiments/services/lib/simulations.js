// The parts that all simulations of a catalogue share.
import { simulation } from 'splitbrain';

const ROUNDS = 3;
const MAX_PAUSE_MS = 600;

/**
 * Creates a simulation whose `programs` start after its `servers`. Each client calls `round` a few
 * times with `send`, which pauses first and returns the body of a successful response, or null.
 * Its `id` and the `number` of the round start at 1, and `state` belongs to the client.
 */
export function simulate({ servers = {}, programs, round, ...options }) {
  const defaults = { dependsOn: Object.keys(servers), restart: 'always' };
  const services = Object.entries(programs).map(([name, own]) => [name, { ...defaults, ...own }]);
  return simulation({
    services: { ...servers, ...Object.fromEntries(services) },
    clients: 2,
    async client({ id, http, data, wait }) {
      async function send(route, body, headers = {}) {
        await wait(Math.random() * MAX_PAUSE_MS);
        const [method, path] = route.split(' ');
        const rest = ['GET', 'DELETE'].includes(method) ? [{ headers }] : [body ?? {}, { headers }];
        const response = await http[method.toLowerCase()]('api', path, ...rest).catch(() => null);
        return response?.status < 400 ? response.body : null;
      }
      const state = {};
      for (let number = 1; number <= ROUNDS; number += 1)
        await round({ send, id: id + 1, number, data, state });
    },
    faults: 'auto',
    duration: '6s',
    ...options,
  });
}

/** Returns a `setup` function that creates the item which all clients use. */
export function createShared(path, body) {
  return async ({ http }) => (await http.post('api', path, body)).body;
}
