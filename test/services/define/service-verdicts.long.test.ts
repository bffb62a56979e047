import { describe, expect, it } from 'vitest';

import { http as mock, redis } from '../../../src/api/services.ts';
import { matchMessage } from '../../message.ts';
import { CERTIFICATE, KEY } from '../runtime/http2/certificate.ts';
import {
  createService,
  locate,
  recordIds,
  runServices,
  sendAll,
  withApi,
  type Client,
  type Definition,
} from './service-runs.ts';

const killAt = (target: string, at: string) => [
  { id: 'f1', kind: 'kill' as const, target, at, for: '100ms' },
];

function fetchAll(...urls: string[]): Client {
  return async ({ wait }) => {
    await wait('100ms');
    for (const url of urls)
      await fetch(url, { method: 'POST' }).then(
        (response) => response.text(),
        () => null,
      );
  };
}

const overHttp2 = (env: Record<string, number>): Definition => ({
  services: { web: createService('http2-api.mjs', { ...env, CERTIFICATE, KEY }) },
  clients: { entry: locate('http2-client.mjs') },
});

const withRedis = (env: Record<string, number>): Definition => ({
  services: { cache: redis(), worker: createService('worker.mjs', env) },
  clients: { entry: locate('redis-client.mjs') },
});

/** Creates a client that records these writes and reads of a register. */
function useRegister(...operations: ('write' | 'read')[]): Client {
  return async ({ http, record, wait }) => {
    await wait('100ms');
    for (const name of operations) {
      const operation = record(name, 'x', name === 'write' ? 1 : null);
      const sending = name === 'write' ? http.put('api', '/', 1) : http.get('api', '/');
      const response = await sending.catch(() => null);
      if (response === null) operation.info();
      else if (response.status !== 200) operation.fail();
      else operation.ok(name === 'read' ? response.body : undefined);
      await wait('500ms');
    }
  };
}

describe('a run is inconclusive, with the reason and the fix, when', () => {
  it.each<[string, Definition, RegExp]>([
    [
      'the service exits at once',
      { ...withApi({ EXITS: 'api' }), client: sendAll('GET /') },
      matchMessage('failed connections: 1', 'api'),
    ],
    [
      'the service never listens',
      { ...withApi({ NO_PORT: 1 }), client: sendAll('GET /') },
      matchMessage('api', 'waiting for the database'),
    ],
    [
      'every response is 500, although the client records success',
      { ...withApi({ POST: 500 }), client: recordIds('generate'), model: 'unique-ids' },
      matchMessage('5xx: 3', 'api', 500, 'POST /id'),
    ],
    [
      'the client uses localhost',
      { ...withApi(), client: fetchAll('http://localhost:3000/') },
      matchMessage('localhost'),
    ],
    [
      'the client uses an unknown name',
      { ...withApi(), client: fetchAll('http://ap:3000/') },
      matchMessage('ap', 'api'),
    ],
    [
      'the client uses the wrong port',
      { ...withApi(), client: fetchAll('http://api/') },
      matchMessage('api', 3000, 80),
    ],
    [
      'only a mock responds',
      {
        services: { ...withApi({ EXITS: 'api' }).services, bank: mock({ 'POST /': {} }) },
        client: fetchAll('http://bank/', 'http://api:3000/'),
      },
      matchMessage(),
    ],
    [
      'only the health check and the login succeed',
      { ...withApi({ POST: 500 }), client: sendAll('GET /health', 'POST /login', 'POST /orders') },
      matchMessage('5xx: 1'),
    ],
    [
      'every write fails',
      { ...withApi({ POST: 401 }), client: sendAll('GET /', 'POST /orders') },
      matchMessage('write', '4xx: 1'),
    ],
    [
      'every read fails',
      { ...withApi({ GET: 503 }), client: sendAll('POST /', 'GET /') },
      matchMessage('read', '5xx: 1'),
    ],
    [
      'every recorded read fails',
      { ...withApi({ GET: 500 }), client: useRegister('write', 'read'), model: 'kv' },
      matchMessage('linearizable vacuous', 'read'),
    ],
    [
      'every recorded write fails',
      { ...withApi({ PUT: 500 }), client: useRegister('write', 'read') },
      matchMessage('linearizable vacuous', 'write'),
    ],
    [
      'no model fits the recorded operations',
      { ...withApi(), client: recordIds('checkout') },
      matchMessage('`model`', 'checkout'),
    ],
    ['every HTTP/2 response is 500', overHttp2({ STATUS: 500 }), matchMessage('5xx: 2')],
    ['every gRPC call fails', overHttp2({ GRPC_STATUS: 13 }), matchMessage('grpc-error: 2', 13)],
    [
      'the only worker fails',
      { services: { worker: createService('worker.mjs', { STEPS: 0, CODE: 3 }) } },
      matchMessage('worker', 3),
    ],
    [
      'the worker fails while clients use Redis',
      withRedis({ STEPS: 0, CODE: 1 }),
      matchMessage('worker', 1),
    ],
    [
      'it ends before the first request',
      { ...withApi(), client: ({ wait }) => wait('5s') },
      matchMessage('`duration`'),
    ],
  ])('%s', async (_title, definition, expected) => {
    const { outcome, problems } = await runServices(definition);
    expect(problems).toEqual(expected);
    expect(outcome).toBe('inconclusive');
  });
});

describe('a run passes when', () => {
  it.each<[string, Definition]>([
    ['the client speaks only Redis', withRedis({})],
    ['the client speaks gRPC', overHttp2({ GRPC_STATUS: 0 })],
    ['the client only checks health', { ...withApi(), client: sendAll('GET /health') }],
    ['there is only a worker', { services: { worker: createService('worker.mjs') } }],
    [
      'the error status is expected',
      { ...withApi({ POST: 409 }), client: sendAll('POST /'), expectedStatuses: [409] },
    ],
    [
      'a deleted item is not found',
      { ...withApi({ GET: 404 }), client: sendAll('DELETE /a', 'GET /a') },
    ],
    [
      'the service takes 20 s to respond',
      { ...withApi({ DELAY_MS: 20_000 }), client: sendAll('GET /'), duration: '40s' },
    ],
    [
      'a planned fault interrupts the only write, and the client reads afterwards',
      {
        ...withApi({ DELAY_MS: 200 }),
        client: useRegister('write', 'read'),
        model: 'kv',
        faults: killAt('api', '200ms'),
      },
    ],
  ])('%s', async (_title, definition) => {
    expect(await runServices(definition)).toMatchObject({ problems: '', notes: [] });
  });
});

describe('the summary', () => {
  it('names a dead replica with its exit code and last log line', async () => {
    const api = { ...createService('api.mjs', { EXITS: 'api2' }), replicas: 2 };
    const client = sendAll(...Array<string>(8).fill('GET /'));
    const { outcome, notes, summary } = await runServices({ services: { api }, client });
    expect(outcome).toBe('passed');
    expect(notes).toEqual([matchMessage('api2', 1, 'Error: DATABASE_URL is missing')]);
    expect(summary!.responses['2xx']! + summary!.failedConnections).toBe(8);
  });

  it('does not name a service that a fault stopped', async () => {
    const faults = [{ id: 'f1', kind: 'stop' as const, target: 'api', at: '1s', for: '100ms' }];
    expect((await runServices({ ...withApi(), client: sendAll('GET /'), faults })).notes).toEqual(
      [],
    );
  });

  it('has no note for a client that loops', async () => {
    const client: Client = async (context) => {
      do await sendAll('GET /')(context);
      while (context.id === 1);
    };
    const { outcome, notes } = await runServices({ ...withApi(), clients: 2, client });
    expect(outcome).toBe('passed');
    expect(notes).toEqual([]);
  });

  it('names the service that a localhost URL was meant for', async () => {
    const { services } = withApi({ REDIS_URL: 'redis://localhost:6379' });
    const { notes } = await runServices({ services: { ...services, cache: redis() } });
    expect(notes.join()).toEqual(matchMessage('api', 'localhost:6379', 'cache'));
  });
});

describe('without a model', () => {
  const restarted = { ...withApi(), client: recordIds('generate'), faults: killAt('api', '400ms') };

  it('the model is inferred from the operations', async () => {
    const { problems, notes } = await runServices(restarted);
    expect(problems).toContain('1 was generated twice');
    expect(notes.join()).toContain('checked as `unique-ids`');
  });

  it('`model: null` leaves them unchecked, with a note', async () => {
    const { outcome, notes } = await runServices({ ...restarted, model: null });
    expect(outcome).toBe('passed');
    expect(notes.join()).toEqual(matchMessage('generate'));
  });

  it.each([{}, { model: 'kv' as const }])(
    'a history without reads passes with a note: %o',
    async (model) => {
      const { outcome, notes } = await runServices({
        ...withApi(),
        client: useRegister('write'),
        ...model,
      });
      expect(outcome).toBe('passed');
      expect(notes.join()).toEqual(matchMessage('read'));
    },
  );
});

describe('a killed program without a port', () => {
  const runWorker = (env: Record<string, number>) =>
    runServices({
      services: { worker: createService('worker.mjs', env) },
      faults: killAt('worker', '450ms'),
      checks: false,
    });

  it.each([0, 8])(
    'violates service-recovers if it exits %d steps after its restart',
    async (steps) => {
      expect((await runWorker({ GIVES_UP: steps })).problems).toEqual(
        matchMessage('service-recovers violated', 'worker', 0),
      );
    },
  );

  it('passes if it is a script that finishes its work', async () => {
    const { outcome, notes } = await runWorker({ STEPS: 5 });
    expect(outcome).toBe('passed');
    expect(notes.join()).toEqual(matchMessage('worker', 0));
  });
});

describe('the final check of a client runs', () => {
  const thenCheck =
    (client: Client): Client =>
    async (context) => {
      await client(context);
      throw new Error('the final check');
    };

  it.each([
    ['http', sendAll('POST /')],
    ['fetch', fetchAll('http://api:3000/')],
  ])('after the service lost power during a request of %s', async (_name, client) => {
    const { problems } = await runServices({
      ...withApi({ DELAY_MS: 300 }),
      client: thenCheck(client),
      faults: [{ id: 'f1', kind: 'power-loss', target: 'api', at: '250ms', for: '100ms' }],
    });
    expect(problems).toContain('the final check');
    expect(problems).not.toContain('no-hung-requests');
  });

  it('after a request hung, which still violates no-hung-requests', async () => {
    const hung = { ...withApi({ HANGS: '/hang' }), duration: '40s' };
    const client = sendAll('GET /hang', 'GET /');
    const checked = await runServices({ ...hung, client: thenCheck(client) });
    expect(checked.problems).toMatch(/no-hung-requests violated.*GET \/hang[^]*the final check/);
    const finished = await runServices({ ...hung, client });
    expect(finished.problems).toMatch(/^no-hung-requests violated.*GET \/hang/);
    expect(finished.summary).toMatchObject({ unfinishedClients: [], unanswered: 1 });
  });
});

it('an inline client keeps its simulated globals after any await', async () => {
  const times: number[] = [];
  const client: Client = async ({ http, wait }) => {
    const pauses = [
      () => wait('100ms'),
      () => Promise.all([wait(10), wait(20)]),
      () => Promise.race([wait(0), wait('1s')]),
      () => new Promise((resolve) => setTimeout(resolve, 10)),
      () => http.get('api', '/'),
    ];
    for (const pause of pauses) {
      await pause();
      times.push(Date.now() + Math.floor(Math.random()) - Date.UTC(2026, 0, 1));
    }
  };
  expect((await runServices({ ...withApi(), client })).problems).toBe('');
  expect(times.slice(0, 4)).toEqual([100, 120, 120, 130]);
});

it.each<[string, unknown[], string]>([
  ['post', ['api', '/', {}, { header: {} }], 'header'],
  ['delete', ['api', '/', undefined, undefined, 1], 'argument 5'],
  ['get', ['api', '/', { timeout: 'soon' }], 'timeout'],
  ['get', ['http://api/items'], 'path'],
  ['put', ['api', '/', new FormData()], 'FormData'],
])('http.%s rejects %j by name, even if the client catches errors', async (method, args, name) => {
  const client: Client = async ({ http }) => {
    await (http[method as 'get'] as (...all: unknown[]) => Promise<unknown>)(...args).catch(
      () => null,
    );
  };
  const { outcome, problems } = await runServices({ ...withApi(), client });
  expect(outcome).toBe('inconclusive');
  expect(problems).toEqual(matchMessage('client1', `http.${method}`, name));
});

it('keeps the order of a client whose operations overlap or time out', async () => {
  const client: Client = async ({ record, wait }) => {
    const writes = [record('write', 'x', 1), record('write', 'y', 1)];
    await wait('1ms');
    for (const write of writes) write.ok();
    record('write', 'z', 1).info('timeout');
    record('read', 'x').ok(null);
  };
  const { problems } = await runServices({
    services: { cache: redis() },
    client,
    model: 'kv',
    consistency: ['ryw'],
  });
  expect(problems).toContain('read-your-writes violated');
});
