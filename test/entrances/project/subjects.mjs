// Each subject has its options, its outcome, and the properties that do not pass.
import { createClient, ForgetfulStore, SilentStore, Store, ThrowingStore } from './nodes.mjs';

/** The defaults of these differ between the entrances. */
export const TIMES = { duration: '1s', liveness: 'none', faults: 'none' };

const PASSES = { outcome: 'passed', open: {} };
const STALE = { outcome: 'failed', open: { linearizable: 'violated' } };
const UNCHECKED = { outcome: 'inconclusive', open: { linearizable: 'vacuous' } };
const RULE = { unrelated: () => true };
const OWN_NAMES = ['book', 'look'];

const withNodes = (store, options, names) => ({
  nodes: { store, c: [createClient(names), 1] },
  clients: ['c'],
  ...options,
});

/** One node sends at these times over a link that loses almost everything. The bound ends at 3 s. */
const withLoss = (...timesMs) => ({
  nodes: {
    sender: (env) => ({
      onStart: () => timesMs.forEach((ms) => env.setTimer(`at ${ms}`, 1000 * ms)),
      onTimer: () => env.send(1, { type: 'news' }),
      onMessage() {},
    }),
    receiver: () => ({
      onMessage() {
        this.isTold = true;
      },
    }),
  },
  network: { loss: '99.9%' },
  eventually: { told: (sim) => sim.nodes('receiver')[0].isTold === true },
  liveness: '2s',
});
const UNTOLD = { outcome: 'failed', open: { told: 'violated' } };

export const NODES = {
  'lossy-retries': [withLoss(2000, 4000), PASSES],
  'lossy-no-retry': [withLoss(2000), UNTOLD],
  'lossy-too-slow': [withLoss(4000), { ...UNTOLD, isDecidedAfterBody: true }],
  correct: [withNodes(Store), PASSES],
  forgets: [withNodes(ForgetfulStore), STALE],
  'forgets-no-model': [withNodes(ForgetfulStore, { model: null }), PASSES],
  'own-names': [withNodes(Store, {}, OWN_NAMES), UNCHECKED],
  'own-names-always': [withNodes(Store, { always: RULE }, OWN_NAMES), UNCHECKED],
  'own-names-no-model': [withNodes(Store, { model: null }, OWN_NAMES), PASSES],
  'broken-rule': [
    withNodes(Store, { always: { early: (sim) => sim.nowUs < 500_000 }, runToEnd: false }),
    { outcome: 'failed', open: { early: 'violated' } },
  ],
  'never-eventually': [
    withNodes(Store, { eventually: { never: () => false }, liveness: '2s', runToEnd: false }),
    { outcome: 'failed', open: { never: 'violated' } },
  ],
  throws: [withNodes(ThrowingStore), { outcome: 'failed', open: { 'no-exceptions': 'violated' } }],
  silent: [withNodes(SilentStore), { outcome: 'inconclusive', open: { coverage: 'vacuous' } }],
  'idle-fault': [
    withNodes(Store, { faults: [{ at: '500ms', kind: 'isolate', target: 'store', for: '100ms' }] }),
    { outcome: 'inconclusive', open: { 'faults-took-effect': 'vacuous' } },
  ],
};

const withServices = (BUG, options, [write, read] = ['write', 'read']) => ({
  services: { api: { entry: new URL('server.mjs', import.meta.url), env: { BUG } } },
  async client({ http, record }) {
    const written = record(write, 'x', 1);
    await http.put('api', '/x');
    written.ok();
    const reading = record(read, 'x');
    reading.ok((await http.get('api', '/x')).body.value);
  },
  ...options,
});
const INVARIANT = { invariants: { unrelated: () => true } };

export const SERVICES = {
  'service-correct': [withServices(''), PASSES],
  'service-forgets-invariant': [withServices('forgets', INVARIANT), STALE],
  'service-forgets-no-model': [withServices('forgets', { model: null }), PASSES],
  'service-own-names-invariant': [withServices('', INVARIANT, OWN_NAMES), UNCHECKED],
};

const withAdapter = (BUG) => ({
  adapter: {
    contract: 'store',
    entry: new URL('adapter.mjs', import.meta.url),
    timeout: '100ms',
    servers: 1,
    env: { BUG },
  },
  workload: { mix: { read: 1, write: 1 } },
  faults: [],
});

export const ADAPTERS = {
  'adapter-correct': [withAdapter(''), PASSES],
  'adapter-forgets': [withAdapter('forgets'), STALE],
};

const withProtocol = (Server, checks) => ({
  nodes: {
    createServer: ({ env }) => new Server(env),
    createClient: ({ env, complete }) => ({
      perform: ({ f, value }, token) =>
        env.spawnAsync(async () => {
          const { message } = await env.callAsync(0, { type: f, value }, 100_000);
          complete(token, { type: 'ok', ...(f === 'read' && { value: message.value }) });
        }),
    }),
  },
  workload: { operations: ['read', 'write'] },
  checks,
});

export const PROTOCOLS = {
  'protocol-correct': [withProtocol(Store, {}), PASSES],
  'protocol-forgets': [withProtocol(ForgetfulStore, {}), STALE],
};
