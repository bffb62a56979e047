import { readFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { afterAll, describe, expect, it } from 'vitest';

import {
  check,
  evaluate,
  judge,
  parseHistory,
  simulation,
  type NodeBuilder,
} from '../../../src/api/index.ts';
import { gateway, http } from '../../../src/api/services.ts';
import { compileServicesFile } from '../../../src/services/define/service-file.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { prepareChange } from '../../../src/scenario/spec/split-faults.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { createSimTest } from '../../../src/services/testing/sim-test.ts';
import { ALL_ALIASES, displayName } from '../../../src/util/aliases.ts';
import { runServices } from '../define/run-services.ts';
import { findProblems, scenarioText, unmark } from '../../scenario/spec/marked-file.ts';

afterAll(waitForServices);

const REDLOCK =
  'protocol: redlock\ntopology: { servers: 4, clients: 1 }\nworkload: { mix: { read: 1 } }';
const TIERS = 'protocol: tiers\ntopology: { servers: [app, redis, db], clients: 1 }';

const conflict = (name: string): string => `"${ALL_ALIASES[name]!}" and "${name}"`;

/** Each template gets one `key: value` pair, or the same value under both names. */
const SCENARIO_KEYS: [name: string, value: string, template: string][] = [
  ['metrics', '{ reads: { atLeast: 1 } }', 'require: { % }'],
  ['read-latency-p99-fault-free', '{ atMost: 1s }', 'require: { metrics: { % } }'],
  ['faults-took-effect', 'holds', 'properties: { % }'],
  ['expectations-met', 'violated', 'properties: { % }'],
  ['persist-before-send', 'violated', 'protocol: multi-paxos\nproperties: { % }'],
  ['dns-failure', '2', 'faults: { weights: { % } }'],
  ['dns-failure', '2', 'nemesis: { weights: { % } }'],
  ['checkBelief', 'false', `${REDLOCK}\nconfig: { % }`],
  ['lossCheckInterval', '2s', `${REDLOCK}\nconfig: { onLoss: abort, % }`],
  ['maxConcurrency', '3', `${TIERS}\nconfig: { tiers: { app: { asks: { db: { % } } } } }`],
  [
    'warmUpConcurrency',
    '3',
    `${TIERS}\nconfig: { tiers: { app: { asks: { db: {} }, cache: { at: redis, warmUp: 9, % } } } }`,
  ],
];

describe.each(SCENARIO_KEYS)('%s: %s in scenario %#', (name, value, template) => {
  const write = (...keys: string[]): string =>
    scenarioText(template.replace('%', keys.map((key) => `${key}: ${value}`).join(', ')));
  const oldName = ALL_ALIASES[name]!;

  it('gives the same stored document as the old name', () => {
    const { document } = readSubject(write(name), 's.yaml');
    expect(document).toEqual(readSubject(write(oldName), 's.yaml').document);
    expect(JSON.stringify(document)).toContain(`"${oldName}"`);
  });

  it('cannot be combined with the old name', () => {
    expect(findProblems(write(name, oldName)).texts).toEqual([
      expect.stringContaining(conflict(name)),
    ]);
  });
});

it.each(['[%]', '{ scheduled: [%] }'])('dns-failure is a fault kind in faults: %s', (template) => {
  const read = (kind: string) =>
    readSubject(
      scenarioText(`faults: ${template.replace('%', `{ kind: ${kind}, target: n1 }`)}`),
      's.yaml',
    ).document;
  expect(read('dns-failure')).toEqual(read('failing-names'));
});

it('reports an error under the name that the file uses', () => {
  const { text, places } = unmark(scenarioText('require: { metrics: { @@raeds: {} } }'));
  expect(findProblems(text)).toMatchObject({
    places,
    texts: [expect.stringMatching(/^require\.metrics\.raeds: /)],
  });
});

it.each([
  [{ config: { checkBelief: true } }, 'config.judgeBelief', 'config.checkBelief'],
  [{ require: { figures: {} } }, 'require.metrics.reads', 'require.figures.reads'],
])('in %j, --set %s changes %s', (document, key, target) => {
  expect(prepareChange(document, key.split('.'), 1).join('.')).toBe(target);
});

describe('consistency', () => {
  const levels = ['sequential'] as const;
  const nodes = { a: () => ({}) };
  const readFile = (keys: object) =>
    compileServicesFile(stringify({ name: 'a', services: { cache: 'redis' }, ...keys }), 'a.yaml');
  const define = (keys: object) => simulation({ name: 'a', nodes, ...keys });

  it.each([
    ['simulation()', define],
    ['a services file', readFile],
  ])('is the same as promises in %s', (_, create) => {
    for (const key of ['consistency', 'promises'])
      expect(create({ [key]: levels }).protocol.promises?.(null)).toEqual(levels);
    expect(() => create({ consistency: levels, promises: levels })).toThrow(
      conflict('consistency'),
    );
  });

  it('is the same as promises in simTest()', async () => {
    const run = (keys: object): Promise<void> => {
      let body = (): Promise<void> => Promise.resolve();
      const simTest = createSimTest(
        (_name, registered) => (body = registered),
        ({ error }) => error.message,
        {},
      );
      // The read is stale, which sequential consistency allows.
      const record =
        (f: string, atUs: number): NodeBuilder =>
        (env, invoke) => ({
          onStart: () => {
            env.setTimer(f, atUs);
          },
          onTimer: () => {
            invoke(f, 'x', f === 'write' ? 1 : null).ok(null);
          },
        });
      const pair = { a: record('write', 1_000), b: record('read', 2_000) };
      simTest('stale', { nodes: pair, model: 'register', seed: 1, ...keys }, async (sim) => {
        await sim.run('1s');
      });
      return body();
    };
    await expect(run({})).rejects.toThrow();
    await run({ consistency: levels });
    await run({ promises: levels });
    expect(() => run({ consistency: levels, promises: levels })).toThrow(conflict('consistency'));
  });
});

describe('server options', () => {
  const routes = { 'GET /': {} };
  const to = 'http://stub:8080';
  const run = async (stub: object, limit: object): Promise<string> => {
    const { hash } = await runServices({
      services: { stub: http(routes, { port: 8080, ...stub }), edge: gateway({ to, ...limit }) },
      clients: 3,
      duration: '1s',
      async client({ http: request, wait }) {
        await wait('100ms');
        await request.get('edge', '/').catch(() => null);
      },
    });
    return hash;
  };

  it('give the same run under both names', async () => {
    const hashes = [
      await run({}, {}),
      await run({ lostResponseRate: 1 }, {}),
      await run({}, { maxConcurrency: 1 }),
    ];
    expect(new Set(hashes).size).toBe(3);
    expect(await run({ lostAnswerRate: 1 }, {})).toBe(hashes[1]);
    expect(await run({}, { atATime: 1 })).toBe(hashes[2]);
  });

  it('cannot be set under both names', () => {
    const stub = { lostResponseRate: 1, lostAnswerRate: 1 };
    const limit = { to, maxConcurrency: 1, atATime: 1 };
    const read = (server: object) => () =>
      compileServicesFile(stringify({ name: 'a', services: { server } }), 'a.yaml');
    expect(() => http(routes, stub)).toThrow(conflict('lostResponseRate'));
    expect(read({ http: stub })).toThrow(conflict('lostResponseRate'));
    expect(() => gateway(limit)).toThrow(conflict('maxConcurrency'));
    expect(read({ gateway: limit })).toThrow(conflict('maxConcurrency'));
  });
});

it('compare-if-reported checks a failed compare-and-set like compare-if-said', () => {
  const { history } = parseHistory(`
{"process":1,"type":"invoke","f":"write","value":1}
{"process":1,"type":"ok","f":"write","value":1}
{"process":1,"type":"invoke","f":"cas","value":[1,2]}
{"process":1,"type":"fail","f":"cas","value":[1,2],"error":"compare"}`);
  const verdicts = (['compare-if-reported', 'compare-if-said', 'no-effect'] as const).map(
    (casFail) => check(history, { model: 'cas-register', casFail }).verdict,
  );
  expect(verdicts).toEqual(['violated', 'violated', 'holds']);
});

it('evaluate is judge', () => {
  expect(evaluate).toBe(judge);
});

it.each([
  ['as-told', 'expectations-met'],
  ['shop/done-once', 'shop/no-duplicate-side-effects'],
  ['durable-before-talk: vote', 'persist-before-send: vote'],
  ['done-once per order', 'done-once per order'],
])('displays %s as %s', (stored, displayed) => {
  expect(displayName(stored)).toBe(displayed);
});

it('the reference lists every alias and deprecated export', () => {
  const read = (path: string): string =>
    readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
  const page = read('docs/reference/aliases.md');
  for (const [name, oldName] of Object.entries(ALL_ALIASES))
    expect(page).toContain(`| \`${name}\` | \`${oldName}\` |`);
  // One row covers the exports that moved to splitbrain/resilience.
  const statements = read('src/api/deprecated.ts').matchAll(/\{([^}]+)\} from '\.\./g);
  const names = [...statements].flatMap(([, list]) => list!.match(/\w+(?=\s*(?:,|$))/g) ?? []);
  expect(names).toContain('runZoo');
  for (const name of names) expect(page).toContain(`\`${name}\``);
});
