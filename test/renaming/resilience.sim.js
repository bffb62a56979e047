// The programs of the resilience checks: one simulation for each kind of bug, and their controls.
import { simulation } from 'splitbrain';
import { redis } from 'splitbrain/services';

const RESET = { at: '1s', kind: 'reset-connections', target: 'cache' };
const STUCK = { STUCK: 'api' };

function withProgram(name, env) {
  const entry = new URL(`../services/fault-tolerance/programs/${name}.mjs`, import.meta.url);
  return { cache: redis(), [name]: { entry, env } };
}

function callApi(env, request, { count = 1, faults = [RESET] } = {}) {
  const [method, path] = request.split(' ');
  async function client({ http, wait }) {
    for (let sent = 0; sent < count; sent += 1) {
      await wait('400ms');
      await http[method.toLowerCase()]('api', path).catch(() => null);
    }
  }
  return { services: withProgram('api', env), clients: 1, client, faults };
}

const repeat = (request) => callApi({}, request, { count: 6, faults: [] });
const runWorker = (env) => ({ services: withProgram('worker', env), faults: [RESET] });

function deploy(SHUTDOWN) {
  const when = { request: 'POST /slow', nth: 2 };
  const stop = { when, after: '50ms', kind: 'stop', target: 'api', for: '1s' };
  return { ...callApi({ SHUTDOWN }, when.request, { count: 2, faults: [stop] }), duration: '8s' };
}

const definitions = {
  'reconnecting-api': callApi({}, 'GET /count'),
  'stuck-read': callApi(STUCK, 'GET /count'),
  'stuck-write': callApi(STUCK, 'POST /count'),
  'rejected-read': callApi({ ...STUCK, FAILURE: '401' }, 'GET /count'),
  'hanging-read': callApi({ ...STUCK, FAILURE: 'hang' }, 'GET /count'),
  'leaked-timers': repeat('GET /interval'),
  'leaked-connections': repeat('GET /connection'),
  'growing-pool': repeat('GET /pooled'),
  'resuming-worker': runWorker({}),
  'exiting-worker': runWorker({ ON_ERROR: 'exit' }),
  'idle-worker': runWorker({ SOURCE: 'poll', ON_ERROR: 'idle' }),
  'draining-shutdown': deploy('drain'),
  'abrupt-shutdown': deploy('exit'),
};

export default Object.fromEntries(
  Object.entries(definitions).map(([name, definition]) => [
    name,
    simulation({ name, duration: '3s', checks: true, ...definition }),
  ]),
);
