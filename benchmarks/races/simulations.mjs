// Builds the simulations of a service from one description.
import { simulation } from 'splitbrain';

const ROUNDS = 3;
const MAX_PAUSE_MS = 600;
const REPLY_TIMEOUT = '2s';

const setRaceChecks = (isOn) => ({ 'requests-linearizable': isOn, 'requests-atomic': isOn });

/** Adds `send(route, body, headers)`, which returns the body of a successful response, or null. */
function addSend(context, pause) {
  async function send(route, body, headers = {}) {
    await pause?.();
    const [method, path] = route.split(' ');
    const rest = ['GET', 'DELETE'].includes(method) ? [{ headers }] : [body ?? {}, { headers }];
    const response = await context.http[method.toLowerCase()]('api', path, ...rest).catch(() => {});
    return response?.status < 400 ? response.body : null;
  }
  return { ...context, send };
}

/** An ordinary user: a few rounds, with a random pause before each request. Both count from 1. */
function createPlainClient(round) {
  return async (context) => {
    const user = addSend(context, () => context.wait(Math.random() * MAX_PAUSE_MS));
    for (let number = 1; number <= ROUNDS; number += 1)
      await round({ ...user, id: context.id + 1, number });
  };
}

/** `workers` further processes run the service's file with `ROLE=worker`. */
function createSimulation(folder, description, suffix, variant, options) {
  const { name, createServers, replicas = 1, workers = 0, round, ...rest } = description;
  const servers = createServers();
  const defineProgram = (role, count) => ({
    entry: new URL(`services/${folder}/${name}.js`, import.meta.url),
    env: { ROLE: role, VARIANT: variant },
    replicas: count,
    dependsOn: Object.keys(servers),
    restart: 'always',
  });
  return simulation({
    name: `${name}${suffix}`,
    services: {
      ...servers,
      api: defineProgram('api', replicas),
      ...(workers > 0 && { worker: defineProgram('worker', workers) }),
    },
    clients: 2,
    client: createPlainClient(round),
    duration: '8s',
    faults: 'auto',
    checks: setRaceChecks(true),
    ...rest,
    ...options,
  });
}

const SMOKE = { faults: [], checks: setRaceChecks(false) };

/** `proof` has the directed `client` that shows the bug, and the `faults` that it needs. */
export function defineBug({ proof: { client, faults = [] }, ...description }) {
  const create = (...rest) => createSimulation('bugs', description, ...rest);
  const directed = { ...SMOKE, faults, clients: 1, client: (context) => client(addSend(context)) };
  return {
    buggy: create('', 'buggy'),
    fixed: create('-fixed', 'fixed'),
    proof: create('-proof', 'buggy', directed),
    fixedProof: create('-fixed-proof', 'fixed', directed),
    smoke: create('-smoke', 'fixed', SMOKE),
  };
}

export function defineCorrect(description) {
  const create = (...rest) => createSimulation('correct', description, ...rest);
  return { correct: create('', 'fixed'), smoke: create('-smoke', 'fixed', SMOKE) };
}

/** Opens a WebSocket, sends one message, and closes it after the reply or a timeout. */
export async function sendMessage(wait, url, message) {
  const socket = new WebSocket(url);
  socket.onopen = () => socket.send(JSON.stringify(message));
  const ended = new Promise((resolve) => (socket.onmessage = socket.onclose = resolve));
  await Promise.race([ended, wait(REPLY_TIMEOUT)]);
  socket.close();
}
