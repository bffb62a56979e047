import { describe, expect, it } from 'vitest';

import { tiers } from '../../../../src/protocols/tiers/index.ts';
import { countPages } from '../../../../src/protocols/tiers/scaling/queries.ts';
import type { RunResult } from '../../../../src/scenario/run/run-result.ts';
import { matchMessage } from '../../../message.ts';
import { getConfigError } from '../../config-error.ts';
import { runText, violatedOf } from '../../run-text.ts';

const getMetric = ({ figures }: RunResult, metric: string): number =>
  figures.find(({ name }) => name === metric)!.value;

describe('read replicas', () => {
  const replicated = (rest: string, db = '', shop = '') => `
protocol: tiers
topology: { servers: [shop, db, r1, r2], clients: 3 }
config:
  tiers:
    shop: { asks: { db: { attempts: 3, timeout: 100ms } }, ${shop} }
    db: { replicas: [r1, r2], ${db} }
network: { latency: [1ms, 5ms], duplicate: 5% }
duration: 3s
workload: { mix: { read: 2, write: 1 }, keys: 3, think: [1ms, 20ms] }
${rest}`;

  it('return stale values for as long as the replication delay', () => {
    const result = runText(
      replicated('properties: { linearizable: violated }', 'replicationDelay: 300ms'),
    );
    expect(violatedOf(result)).toEqual(['linearizable']);
    expect(getMetric(result, 'replication-lag-max')).toBeGreaterThan(300_000);
    expect(getMetric(result, 'staleness-max')).toBeGreaterThan(250_000);
    expect(getMetric(result, 'staleness-max')).toBeLessThan(330_000);
  });

  it('converge under random faults, together with a table and an adaptive limit', () => {
    const text = replicated(
      'nemesis: default\ndisk: { torn: 50% }\nproperties: { linearizable: may-fail }',
      'table: {}, threads: 2, queue: 3',
      'adaptiveLimit: {}',
    );
    for (let seed = 1; seed <= 25; seed += 1)
      expect(violatedOf(runText(text, String(seed))), `seed ${seed}`).toEqual([]);
  });

  it.each([
    ['r1', '1s', false],
    ['r1', '2990ms', false],
    ['db', '2s', true],
  ])('after %s loses its disk at %s, a replica misses writes: %s', (target, at, isMissing) => {
    const fault = `faults: [{ at: ${at}, kind: disk-loss, target: ${target}, for: 5ms }]`;
    expect(violatedOf(runText(replicated(fault))).includes('promises-kept')).toBe(isMissing);
  });
});

describe('the cost of a query', () => {
  it.each([
    ['index', 100, 1, 1, 1],
    ['index', 101, 1, 1, 2],
    ['index', 1_000_000, 1, 1, 3],
    ['index', 1_000_001, 1, 1, 4],
    ['scan', 1_000_000, 1, 1, 10_000],
    ['scan', 1_000_000, 10, 4, 250],
  ] as const)(
    '%s, %d rows, %d tables, %d shards: %d pages',
    (lookup, rows, split, shards, pages) => {
      expect(countPages({ lookup, rows, split, rowsPerPage: 100, pageReadUs: 1 }, shards)).toBe(
        pages,
      );
    },
  );

  it('falls when shards are added', () => {
    const result = runText(`
protocol: tiers
topology: { servers: [shop, db1, db2], clients: 1 }
config:
  tiers:
    shop: { asks: { db: {} } }
    db: { servers: [db1], grows: { by: [db2], at: 0s }, table: { rows: 2000, lookup: scan } }
duration: 1s
workload: { mix: { read: 1, write: 1 }, keys: 10 }`);
    expect([violatedOf(result), getMetric(result, 'pages-per-query')]).toEqual([[], 10]);
  });
});

describe('a scaling key that cannot work is rejected', () => {
  const shop = { asks: { db: {} } };
  const orders = { keys: ['x'], database: 'orders-db' };
  it.each([
    [{ shop: { ...shop, replicas: ['r1'] } }, matchMessage('replicas', 'shop', 'service')],
    [{ shop, db: { replicas: ['r1'], servers: ['a', 'b'] } }, matchMessage('replicas', 'servers')],
    [{ shop, db: { replicas: ['r1'], grows: { by: ['b'] } } }, matchMessage('replicas', 'grows')],
    [{ shop, db: { replicas: ['r1'], kept: 'memory' } }, matchMessage('replicas', 'memory')],
    [{ shop, db: { replicas: ['shop'] } }, matchMessage('shop', 'db')],
    [{ shop, db: { replicas: ['r1', 'r1'] } }, matchMessage('r1', 'db')],
    [{ db: { replicas: ['r1'] } }, matchMessage('db', 'clients')],
    [{ shop, db: { replicationDelay: '1s' } }, matchMessage('replicationDelay', 'replicas')],
    [{ shop: { ...shop, cache: { at: 'c' } }, c: { table: {} } }, matchMessage('table', 'cache')],
    [{ shop, db: { table: { rows: 2, split: 3 } } }, matchMessage(2, 3)],
    [{ shop, db: { adaptiveLimit: {} } }, matchMessage('adaptiveLimit', 'database')],
    [{ q: { ...shop, consumers: 1, adaptiveLimit: {} } }, matchMessage('adaptiveLimit', 'queue')],
    [{ shop: { ...shop, adaptiveLimit: { min: 5, max: 4 } } }, matchMessage(5, 4)],
    [{ shop: { ...shop, adaptiveLimit: { backoff: 0 } } }, matchMessage('backoff', 0)],
    [{ shop: { services: { orders } } }, matchMessage('services', 'database')],
    [{ shop: { ...shop, services: { orders: { keys: ['x'] } } } }, matchMessage('database')],
    [{ shop: { ...shop, services: { db: orders } } }, matchMessage('db', 'shop')],
    [{ shop: { ...shop, services: { orders, users: orders } } }, matchMessage('orders', 'users')],
  ])('%j', (written, expected) => {
    expect(getConfigError(() => tiers.parseConfig({ tiers: written }, 3))).toEqual(expected);
  });
});
