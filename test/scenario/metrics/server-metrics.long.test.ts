import { describe, expect, it } from 'vitest';

import { runText, violatedOf } from '../../protocols/run-text.ts';

const system = (capacity: string, rest = 'liveness: none') => `
protocol: tiers
topology: { servers: [shop, db], clients: 1 }
config: { tiers: { shop: { asks: { db: {} } }, db: { kept: memory } } }
network: { latency: 1ms }
capacity: { nodes: { db: ${capacity} } }
duration: 2s
workload: { mix: { read: 1 }, keys: 30, arrivals: { perSecond: 100, spacing: even } }
${rest}`;

const measure = (text: string): Record<string, number> =>
  Object.fromEntries(runText(text).figures.map(({ name, value }) => [name, value]));

describe('the load metrics', () => {
  it('follow the utilization law, and omit servers without a capacity', () => {
    const metrics = measure(system('{ slots: 2, service: 5ms }'));
    expect(metrics['db-utilization']).toBeCloseTo(25, 0);
    expect(metrics['utilization-max']).toBe(metrics['db-utilization']);
    expect(metrics['db-requests']).toBeCloseTo(200, -1);
    expect(metrics['throughput']).toBeCloseTo(100, -1);
    expect(metrics['write-throughput']).toBe(0);
    expect(metrics).not.toHaveProperty('shop-utilization');
  });

  it('exclude the time after the workload', () => {
    const metrics = measure(system('{ service: 12500us }', 'liveness: 20s'));
    expect(metrics['availability']).toBe(100);
    expect(metrics['throughput']).toBeCloseTo(80, -1);
    expect(metrics['db-requests']).toBeCloseTo(200, -1);
  });

  it('count a job that has not finished, until the server crashes', () => {
    const crash = 'liveness: none\nfaults: [{ at: 1s, kind: kill, target: db }]';
    expect(measure(system('{ service: 10s }', crash))['db-utilization']).toBeCloseTo(50, -1);
  });

  it('fail a bound on a server without a capacity', () => {
    const bound = 'require: { metrics: { shop-utilization: { atMost: 50 } } }';
    expect(violatedOf(runText(system('{ service: 1ms }', bound)))).toEqual(['expectations-met']);
  });
});
