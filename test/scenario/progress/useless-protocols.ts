// Wrappers that make any built-in protocol safe, but useless.
import type { ProtocolDefinition } from '../../../src/protocols/index.ts';
import { IncarnationEnv } from '../../../src/sim/index.ts';

type Wrapper = (base: ProtocolDefinition) => Partial<ProtocolDefinition>;

const listServers = ({ env, servers }) =>
  IncarnationEnv.hostOf(env).simulation.hosts.slice(0, servers.length);

/** Runs a task before each write, which refuses it by returning false. All clients share `run`. */
function beforeWrites(gate): Wrapper {
  const runs = new WeakMap();
  return (base) => ({
    createClient(context) {
      const { simulation } = IncarnationEnv.hostOf(context.env);
      if (!runs.has(simulation)) runs.set(simulation, { hasTimedOut: false, writes: [] });
      const run = runs.get(simulation);
      const complete = (token, outcome) => {
        run.hasTimedOut ||= outcome.type === 'info';
        context.complete(token, outcome);
      };
      const client = base.createClient({ ...context, complete });
      const perform = client.perform.bind(client);
      function* write(operation, token) {
        const write = { atUs: simulation.nowUs };
        run.writes.push(write);
        yield* context.env.sleep(5_000);
        const result = gate({ ...context, run, write });
        if (typeof result === 'boolean' ? result : yield* result) perform(operation, token);
        else complete(token, { type: 'fail', error: 'refused' });
      }
      client.perform = (operation, token) => {
        if (['read', 'audit'].includes(operation.f)) perform(operation, token);
        else context.env.spawn(write(operation, token));
      };
      return client;
    },
  });
}

/** Hides the calls of one method from the servers. */
function intercept(method: 'onMessage' | 'onTimer', isHidden): Wrapper {
  return (base) => ({
    createServer(context) {
      const server = base.createServer(context);
      const original = server[method]?.bind(server);
      server[method] = (...args) => (isHidden(context, ...args) ? undefined : original?.(...args));
      return server;
    },
  });
}

const answerPolls = intercept('onMessage', ({ env }, from, { type }, replyTo) => {
  if (type === 'Poll') env.reply(from, replyTo, { type: 'Busy' });
  return type === 'Poll';
});

/** Polls the first server for a while before each write. */
const poll =
  (pauseUs: number): Wrapper =>
  (base) => ({
    ...answerPolls(base),
    ...beforeWrites(function* ({ env, servers }) {
      const endUs = env.monotonicUs() + 800_000;
      while (env.monotonicUs() < endUs) {
        yield* env.call(servers[0], { type: 'Poll' }, 100_000);
        yield* env.sleep(pauseUs);
      }
      return true;
    })(base),
  });

export const WRAPPERS: Record<string, Wrapper> = {
  'stops writing after a restart': beforeWrites((context) =>
    listServers(context).every(({ boots }) => boots === 1),
  ),
  'stops writing after a timeout': beforeWrites(({ run }) => !run.hasTimedOut),
  'refuses everything under contention': beforeWrites(({ run, write }) =>
    run.writes.every((other) => other === write || Math.abs(other.atUs - write.atUs) > 4_000),
  ),
  'needs every server': beforeWrites((context) =>
    listServers(context).every(({ status }) => status === 'up'),
  ),
  'has one possible leader': intercept(
    'onTimer',
    ({ env }, name) => name === 'election' && env.id > 0,
  ),
  'never replicates': intercept(
    'onMessage',
    ({ env }, _from, { type, entries }) =>
      env.id === 2 && (type === 'InstallSnapshot' || entries?.length > 0),
  ),
  'never finishes': beforeWrites(function* ({ env, run }) {
    if (run.writes.length > 5) yield* env.sleep(1e12);
    return true;
  }),
  'retries without a pause': poll(0),
  'is slow': poll(100_000),
};
