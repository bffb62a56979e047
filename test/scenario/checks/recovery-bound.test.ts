import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { Scenario } from '../../../src/scenario/model/scenario.ts';

function compile(lines: string): Scenario {
  const text = `name: t\ntitle: t\ntopology: { servers: 4, clients: 2 }\nduration: 5s\n${lines}`;
  return compileScenario(text, 't.yaml', PROTOCOLS);
}

describe('the default liveness bound', () => {
  it('is derived from leases, hold times and timeouts', () => {
    const boundUs = (config: string): number =>
      compile(`protocol: redlock\nconfig: { ${config} }`).livenessUs!;
    const least = boundUs('');
    expect(least).toBeGreaterThan(10_000_000);
    expect(boundUs('ttl: 60s')).toBe(least + 50_000_000);
    expect(boundUs('holds: { c1: 30s }')).toBeGreaterThanOrEqual(least + 29_000_000);
  });

  it('allows each client in turn to hold a lock for its minimum time', () => {
    const scenario = compile(`protocol: redlock
config: { lockAtLeast: 8s }
workload: { mix: { increment: 2, read: 1 }, keys: 2 }`);
    for (const seed of ['1', '2', '3']) {
      const { properties } = runScenario(scenario, { seed });
      expect(properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    }
  });

  it('lists the timeouts that it is derived from', () => {
    expect(compile('protocol: etcd').recovery?.basis).toContain('ttl 10s');
  });

  it('is at least five seconds', () => {
    expect(compile('protocol: raft').livenessUs).toBe(5_000_000);
    expect(compile('protocol: raft\nconfig: { electionTimeout: 3s }').livenessUs).toBeGreaterThan(
      30_000_000,
    );
  });

  it.each(['redlock', 'etcd', 'zookeeper'])(
    'allows the lock of a dead client to expire: %s',
    (protocol) => {
      const scenario = compile(`protocol: ${protocol}
script:
  - { id: a, at: 4s, client: c1, do: increment, key: x }
faults:
  - { id: dies, when: { mark: acquired, node: c1 }, after: 1ms, kind: kill, target: c1, for: 100ms }`);
      const { properties } = runScenario(scenario, { seed: '1' });
      expect(properties.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    },
  );
});

describe('an explicit liveness bound', () => {
  it('is used, with a warning if it is too short', () => {
    const scenario = compile('protocol: redlock\nscript: []\nliveness: 5s');
    expect(scenario.livenessUs).toBe(5_000_000);
    expect(scenario.warnings).toMatchObject([{ line: 7, path: 'liveness' }]);
    expect(scenario.warnings?.[0]?.message).toContain('ttl 10s');
  });

  it('raises no warning when it is long enough', () => {
    expect(compile('protocol: redlock\nscript: []\nliveness: 60s').warnings).toEqual([]);
    expect(compile('protocol: redlock\nscript: []\nliveness: none').warnings).toEqual([]);
  });
});
