import assert from 'node:assert';
import { describe, expect, it } from 'vitest';

import { http, redis } from '../../../src/api/services.ts';
import { serializeRun } from '../../../src/report/export/run-json.ts';
import { replayStory, toFailedRun } from '../../../src/report/replay-story.ts';
import type { FailureStory } from '../../../src/scenario/run/failure-story.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { formatRun } from '../../../src/report/text/run-text.ts';
import { formatStory } from './format-story.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import type { Service } from '../../../src/services/project/service.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { runServices } from '../define/run-services.ts';
import type { Client, Definition } from '../define/service-runs.ts';
import { runScenarioAsync } from '../../../src/scenario/index.ts';

function program(name: string, env: Record<string, string> = {}): Service {
  return { entry: new URL(`programs/${name}.mjs`, import.meta.url), env };
}

function run(definition: Partial<Definition>): Promise<RunResult> {
  const services = { cache: redis({ persistence: 'always' }), api: program('api') };
  return runServices({ duration: '3s', services, ...definition });
}

function findStory(result: RunResult): Promise<FailureStory | null> {
  // An arrow function would put this file on the stack, where it counts as the user's code.
  return onNextMacrotask(replayStory.bind(null, toFailedRun(result, { seed: '1' })));
}

/** Returns the story as the terminal shows it, without the lines of this file. */
async function tell(definition: Partial<Definition>): Promise<string> {
  const story = (await findStory(await run(definition)))!;
  const lines = formatStory({ ...story, evidence: [] }, PLAIN);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(100);
  return lines.join('\n').replaceAll(/test\.ts:\d+/g, 'test.ts');
}

const placeOrders: Client = async ({ http, wait }) => {
  for (const id of ['a-1', 'a-2', 'a-3', 'a-4']) {
    await wait('300ms');
    await http.post('api', '/orders', { id }).catch(() => null);
  }
};

function createShop(env: Record<string, string> = {}): Partial<Definition> {
  return {
    services: {
      cache: redis({ persistence: 'always' }),
      api: program('api'),
      worker: program('worker', env),
      mail: http({ 'POST /mails': { status: 202 } }),
    },
    client: placeOrders,
    invariants: {
      'one mail for each order': {
        within: '1s',
        async eventually({ redis, effects }) {
          const mails = effects('mail', 'POST /mails').map(({ body }) => JSON.stringify(body));
          for (const id of ((await redis('cache', 'SMEMBERS', 'orders')) as string[]).sort())
            assert.equal(mails.filter((mail) => mail.includes(id)).length, 1, `order ${id}`);
        },
      },
    },
  };
}

function createListener(): Partial<Definition> {
  const mail = http({ 'POST /mails': { status: 202 } });
  return { services: { cache: redis(), worker: program('listener'), mail } };
}

describe('the story of a failure', () => {
  it.each(['exit'])('says what became of a worker that chose to %s', async (choice) => {
    const faults = [{ at: '800ms', kind: 'reset-connections', target: 'worker' }] as const;
    expect(await tell({ ...createShop({ ON_ERROR: choice }), faults })).toMatchSnapshot();
  });

  it('blames the restart of a server that then issued a number again', async () => {
    const story = await tell({
      services: { cache: redis({ persistence: 'none' }), api: program('api') },
      faults: [{ at: '500ms', kind: 'kill', target: 'cache', for: '10ms' }],
      async client({ http, wait }) {
        for (const pause of ['300ms', '600ms']) {
          await wait(pause);
          await http.post('api', '/invoices', {});
        }
      },
      invariants: {
        'numbers differ'({ responses }) {
          const [first, second] = responses('POST /invoices').map(({ body }) => String(body));
          assert.notEqual(first, second, `invoice ${first} twice`);
        },
      },
    });
    expect(story).toMatch(/^ *cache [^`]*`INCR invoice`[^]*again/m);
  });

  it('names the first call in which a planted bug differs from the correct code', async () => {
    const bugs = { volatile: { nodes: { cache: redis({ persistence: 'none' }) } } };
    const faults = [{ at: '500ms', kind: 'kill', target: 'cache', for: '10ms' }] as const;
    const invariants = {
      'the order is kept': async ({ redis }) =>
        assert.equal(await redis('cache', 'SISMEMBER', 'orders', 'a-1'), 1),
    };
    const { scenario } = await run({ client: placeOrders, bugs, faults, invariants });
    const failed = await runScenarioAsync(
      { ...scenario, bug: 'volatile' },
      { seed: '1' },
      () => true,
    );
    const { why } = await findStory(failed);
    expect(why[0]).toMatch(/This code: cache .*Correct code: cache /);
  });

  it('shows the request that a kill interrupted, and no other', async () => {
    const when = { request: 'SADD orders a-2' };
    const faults = [{ when, kind: 'kill', target: 'api', for: '100ms' }] as const;
    const text = await tell({ ...createShop(), faults });
    expect(text.replace(/SMEMBERS.*/, '')).not.toMatch(/a-[134]/);
    expect(text).toMatchSnapshot();
  });

  it('does not count a similar request as a duplicate', async () => {
    const client: Client = async ({ http, wait }) => {
      for (const id of ['a-1 gift', 'a-1', 'a-2', 'a-3', 'a-4']) {
        await wait('300ms');
        await http.post('api', '/orders', { id });
      }
    };
    const when = { request: 'POST /mails', on: 'answered', nth: 2 } as const;
    const faults = [{ when, kind: 'close-connection' }] as const;
    const text = await tell({ ...createShop(), client, faults, invariants: {} });
    expect(text).toContain('twice');
    expect(text).not.toContain('3 times');
  });

  it('shows the requests that raced for a key', async () => {
    const client: Client = async ({ http, wait, record }) => {
      await wait('100ms');
      const operation = record('generate');
      operation.ok((await http.post('api', '/visits', {})).body);
    };
    expect(await tell({ client, clients: 2, model: 'unique-ids' })).toMatchSnapshot();
  });

  it('follows a stale read to the request that filled the cache', async () => {
    const client: Client = async ({ id, http, wait, record }) => {
      for (const pause of id === 0 ? ['250ms'] : ['100ms', '1s']) {
        await wait(pause);
        const operation = id === 0 ? record('write', 'price', 7) : record('read', 'price');
        if (id === 0) await http.put('api', '/price', { price: 7 });
        const price = id === 0 ? 7 : (await http.get('api', '/price')).body;
        operation.ok(price === 0 ? null : price);
      }
    };
    const when = { request: 'GET price' };
    const faults = [{ when, kind: 'slow-responses', delay: '400ms', for: '500ms' }] as const;
    expect(await tell({ client, clients: 2, model: 'kv', faults })).toMatchSnapshot();
  });

  it('shows the call that a hung request waits for', async () => {
    const client: Client = async ({ http, wait }) => {
      await wait('100ms');
      await http.post('api', '/notes', { id: 'n-1' });
    };
    const faults = [{ when: { request: 'SET *' }, kind: 'reset-connection' }] as const;
    expect(await tell({ client, faults, duration: '12s' })).toMatchSnapshot();
  });

  it('shows the push that ended a subscription', async () => {
    const result = await run({
      services: { cache: redis({ cluster: 3, replicas: 1 }), worker: program('subscriber') },
      checks: true,
      faults: [{ kind: 'failover', target: 'primary of cache/slots 5461-10922', at: '1s' }],
    });
    const story = (await findStory(result))!;
    expect(story.property).toBe('workers-recover');
    expect(story.why[0]).toContain('`sunsubscribe {lobby}`');
    expect(story.steps.map(({ text }) => text)).toContain('sunsubscribe {lobby}');
  });

  it('traces a duplicate to the subscriptions that delivered it', async () => {
    const eventually = ({ effects }) => {
      assert.ok(effects('mail', 'POST /mails').length === 1, 'order a-1');
    };
    const invariants = { once: { within: '1s', eventually } };
    expect(await tell({ ...createListener(), invariants })).toMatchSnapshot();
  });

  it('blames a crash on SIGTERM, and not on the restart before it', async () => {
    const faults = [
      { at: '100ms', kind: 'kill', target: 'worker', for: '100ms' },
      { at: '400ms', kind: 'stop', target: 'worker' },
    ] as const;
    const story = (await findStory(await run({ ...createListener(), faults })))!;
    expect(story.why[0]).toMatch(/SIGTERM.*f2/);
  });

  it.each([
    { kind: 'kill', target: 'cache', for: '1s' },
    { kind: 'reset-connections', target: 'worker' },
  ] as const)('ties a crash to the idle connection that $kind ended', async (fault) => {
    const services = { cache: redis(), worker: program('pool') };
    expect(await tell({ services, faults: [{ at: '500ms', ...fault }] })).toMatchSnapshot();
  });

  it('does not tie a crash to a connection that ended earlier', async () => {
    const services = { cache: redis(), worker: program('pool', { LATER: '1' }) };
    const faults = [{ at: '500ms', kind: 'kill', target: 'cache', for: '1s' }] as const;
    const result = await run({ services, faults });
    expect(result.failures).toHaveLength(1);
    expect(JSON.stringify(await findStory(result))).not.toContain('just after');
  });

  it('advises a longer deadline if the checked value was still changing', async () => {
    const eventually = async ({ redis }) => (await redis('cache', 'INCR', 'count')) > 100;
    const { properties } = await run({ invariants: { counts: { within: '1s', eventually } } });
    expect(properties.find(({ name }) => name === 'counts')!.because.join()).toContain('`within`');
  });

  it('keeps the lines and the cause of an error', async () => {
    const client: Client = async ({ http, wait }) => {
      await wait('100ms');
      await http.get('api', '/crash').catch(() => null);
    };
    const story = (await findStory(await run({ client })))!;
    expect(story.headline).toContain('Failed query\nparams: 1');
    expect(story.error[0]).toMatch(/^Caused by .*unknown command/);
    expect(story.steps.map(({ text }) => text)).toContain('NOSUCH');
  });

  it('names the connection whose error had no listener', async () => {
    const result = await run({
      services: { app: program('careless'), one: redis(), two: redis() },
      faults: [{ kind: 'power-loss', target: ['one', 'two'], at: '1s', for: '200ms' }],
    });
    const story = (await findStory(result))!;
    expect(story.why[0]).toMatch(/two:6379.*careless\.mjs:4/);
    expect(story.evidence.join()).toContain("'error' event");
    expect(story.sources[0]!.text).toContain("connect(6379, 'two')");
    expect(serializeRun(result, '', story)['story']).toBe(story);
  });

  it('omits the note on unfinished clients unless the output is verbose', async () => {
    const client: Client = async ({ http, redis, wait }) => {
      await wait('100ms');
      await http.get('api', '/crash').catch(() => null);
      await redis('cache', 'BLPOP', 'jobs', 0);
    };
    const result = await run({ client });
    const story = await findStory(result);
    expect(formatRun(result, PLAIN, false, '', story).join()).not.toContain('did not finish');
    expect(formatRun(result, PLAIN, true, '', story).join()).toContain('did not finish');
  });

  it('is missing for a run that passed, and for a replay that differs', async () => {
    expect(await findStory(await run(createShop()))).toBeNull();
    const faults = [{ at: '800ms', kind: 'reset-connections', target: 'worker' }] as const;
    const failed = toFailedRun(await run({ ...createShop(), faults }), { seed: '2' });
    expect(await onNextMacrotask(() => replayStory(failed))).toBeNull();
  });
});
