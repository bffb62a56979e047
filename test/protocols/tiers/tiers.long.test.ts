import { describe, expect, it } from 'vitest';

import type { Figure } from '../../../src/protocols/kit/protocol.ts';
import { runText } from '../run-text.ts';

const HEAD = ['protocol: tiers', 'duration: 3s', 'liveness: none', 'network: { latency: 1ms }'];

function measure(...lines: readonly string[]): Readonly<Record<string, number>> {
  const defaults = HEAD.filter(
    (line) => !lines.some((override) => override.startsWith(line.split(':')[0]!)),
  );
  const { figures } = runText([...defaults, ...lines].join('\n'));
  return Object.fromEntries(figures.map(({ name, value }: Figure) => [name, value]));
}

const WORKLOAD = 'workload: { mix: { read: 1 }, keys: 50, arrivals: { perSecond: 200 } }';

describe('tiers', () => {
  it('read the cache before the database', () => {
    const { requests, reads, ...all } = measure(
      'topology: { servers: [shop, redis, db], clients: 1 }',
      'config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis } } } }',
      WORKLOAD,
    );
    expect([reads, all['refused']]).toEqual([requests, 0]);
    expect(all['data-reads']).toBeGreaterThanOrEqual(50);
    expect(all['data-reads']).toBeLessThan(60);
  });

  it('load a hot key once with coalescing or leases', () => {
    const burst = 'workload: { mix: { read: 1 }, keys: 1, arrivals: { at: [1s, 1s, 1s, 1s, 1s] } }';
    const readsWith = (cache: string): number =>
      measure(
        'topology: { servers: [shop, redis, db], clients: 1 }',
        `config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ${cache} } } } }`,
        burst,
      )['data-reads']!;
    expect(['coalesce: false', 'coalesce: true', 'lease: true'].map(readsWith)).toEqual([5, 1, 1]);
  });

  it.each(['lease: false', 'lease: true'])(
    'fall back to the database when the cache is down (%s)',
    (cache) => {
      const { availability } = measure(
        'topology: { servers: [shop, redis, db], clients: 1 }',
        `config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, timeout: 10ms, ${cache} } } } }`,
        'faults: [{ id: dead, at: 0ms, kind: kill, target: redis }]',
        'workload: { mix: { read: 1 }, keys: 5, arrivals: { perSecond: 50 } }',
      );
      expect(availability).toBe(100);
    },
  );

  it('balance requests over servers and shard keys over databases', () => {
    const { availability, reads } = measure(
      'topology: { servers: [shop1, shop2, db1, db2, db3], clients: 1 }',
      'config: { tiers: { shop: { servers: [shop1, shop2], asks: { db: {} } }, db: { servers: [db1, db2, db3] } } }',
      'workload: { mix: { read: 1, write: 1 }, keys: 50, arrivals: { perSecond: 200 } }',
    );
    expect(availability).toBe(100);
    expect(reads).toBeGreaterThan(200);
  });

  it.each([
    ['db', 'holds'],
    ['redis', 'violated'],
  ])(
    'with write-behind caching and %s down, the verdict of promises-kept is %s',
    (target, verdict) => {
      const { properties } = runText(`
protocol: tiers
topology: { servers: [shop, redis, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, onWrite: write-behind, lease: true } } } }
duration: 3s
workload: { mix: { write: 1 }, keys: 5, arrivals: { perSecond: 50 } }
faults: [{ id: away, at: 1s, kind: kill, target: ${target}, for: 600ms }]
properties: { promises-kept: ${verdict}, linearizable: holds }`);
      expect(properties.find(({ name }) => name === 'promises-kept')?.verdict).toBe(verdict);
    },
  );

  it('neither lose nor invent requests under random faults', () => {
    const text = `
protocol: tiers
topology: { servers: [shop1, shop2, stock, db1, db2], clients: 3 }
config:
  tiers:
    shop: { servers: [shop1, shop2], threads: 5, queue: 5, asks: { stock: { attempts: 3, breaker: opossum, ejection: envoy } } }
    stock: { asks: { db: {} } }
    db: { servers: [db1, db2] }
duration: 3s
workload: { mix: { read: 1, write: 1 }, keys: 4, arrivals: { perSecond: 40 } }
nemesis: default`;
    for (let seed = 1; seed <= 20; seed += 1) {
      const { properties } = runText(text, String(seed));
      const broken = properties.filter(({ verdict }) => verdict === 'violated');
      expect(broken.map(({ name, sentence }) => `seed ${seed}, ${name}: ${sentence}`)).toEqual([]);
    }
  });
});
