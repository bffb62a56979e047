import { describe, expect, it } from 'vitest';

import { configTable } from '../../../src/protocols/tiers/config.ts';
import { tiers } from '../../../src/protocols/tiers/index.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { getConfigError } from '../config-error.ts';

type Section = Record<string, unknown>;

function listWarnings(config: Section): string[] {
  const paths: string[] = [];
  tiers.parseConfig(config, 9, (path) => paths.push(path.join('.')));
  return paths;
}

/** A system with one tier of each kind, named after that kind. */
function createSystem(kind: string, settings: Section): Section {
  const all: Record<string, Section> = {
    service: { asks: { queue: {} }, cache: { at: 'cache' } },
    queue: { asks: { database: {} }, consumers: 1 },
  };
  return { tiers: { ...all, [kind]: { ...all[kind], ...settings } } };
}

const KINDS = ['service', 'queue', 'cache', 'database'];

/** The settings, the kinds of tier that use them, and the report for the other kinds. */
const CASES: readonly (readonly [Section, string, 'warning' | 'error'])[] = [
  [{ servers: ['a'] }, KINDS.join(), 'warning'],
  [{ optional: ['x'], optionalUpTo: 2, levels: {}, limit: {} }, 'service', 'warning'],
  [{ threads: 2, queue: 2, cache: { at: 'cache' } }, 'service', 'warning'],
  [{ consumers: 2 }, 'service,queue', 'warning'],
  [{ entries: 2, evicts: 'nothing' }, 'cache', 'warning'],
  [{ exists: 5, kept: 'memory', placement: 'ring', poisoned: ['x'] }, 'database', 'warning'],
  [{ grows: { by: ['b'] } }, 'database', 'warning'],
  [{ queries: 2 }, 'service', 'error'],
  [{ compute: '1ms' }, 'service', 'error'],
  [{ adaptiveLimit: {} }, 'service', 'error'],
  [{ services: { orders: { keys: ['x'], database: 'orders-db' } } }, 'service', 'error'],
  [{ sweepEvery: '1s' }, 'cache', 'error'],
  [{ table: {}, threads: 2, queue: 2 }, 'database', 'error'],
  [{ replicas: ['r'], replicationDelay: '1s' }, 'database', 'error'],
];

describe.each(KINDS)('a %s', (kind) => {
  it.each(CASES)('with %j', (settings, users, report) => {
    const config = createSystem(kind, settings);
    const keys = Object.keys(settings);
    if (users.includes(kind))
      // With consumers, the service becomes a queue, which reads no cache.
      expect(listWarnings(config)).toEqual(
        kind === 'service' && keys[0] === 'consumers' ? ['tiers.service.cache'] : [],
      );
    else if (report === 'error')
      expect(getConfigError(() => listWarnings(config))).toContain(`${keys[0]} applies to`);
    else
      expect(listWarnings(config).sort()).toEqual(keys.map((key) => `tiers.${kind}.${key}`).sort());
  });
});

it('has a case for every key of a tier', () => {
  const keys = /\{(.*)\}/.exec(configTable.tiers.type)![1]!.split(', ');
  const covered = CASES.flatMap(([settings]) => Object.keys(settings));
  expect(keys.filter((key) => !covered.includes(key))).toEqual(['asks', 'redelivery']);
});

it.each([
  [{ queue: 5 }, 'queue'],
  [{ limit: { policy: 'paced', burst: 5 } }, 'limit.burst'],
  [{ cache: { at: 'shop', timeout: '1s' } }, 'cache.timeout'],
  [{ cache: { at: 'shop', again: '1s' } }, 'cache.again'],
  [{ cache: { like: 'spring', jitter: 0.5 } }, 'cache.jitter'],
  [{ asks: { db: { retryBudget: 5 } } }, 'asks.db.retryBudget'],
  [{ asks: { db: { ejection: 'nginx' } } }, 'asks.db.ejection'],
])('warns about the service %j', (shop, path) => {
  const config = { tiers: { shop: { asks: { db: {} }, ...shop } } };
  expect(listWarnings(config)).toEqual([`tiers.shop.${path}`]);
});

it.each([
  [createSystem('cache', { asks: { database: {} } }), 'tiers.cache.asks'],
  [createSystem('other', {}), 'tiers.other'],
  [{ balancer: 'least-requests' }, 'balancer'],
])('warns about %j', (config, path) => {
  expect(listWarnings(config)).toEqual([path]);
});

it('reports the line of an unused key', () => {
  const text = `protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} } }
    db:
      threads: 4`;
  expect(compileScenario(text, 't.yaml', PROTOCOLS).warnings).toMatchObject([
    { line: 7, message: expect.stringContaining('is a database') },
  ]);
});
