import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { RedLock } from '../../../src/protocols/locks/redlock/client/redlock.ts';
import { ZookeeperServer } from '../../../src/protocols/locks/zookeeper/index.ts';
import { acceptRisks, excusedOf, runText, violatedOf } from '../run-text.ts';
import { runChanged } from './run-changed.ts';

describe('RedLock under clock faults', () => {
  const withFault = (fault: string) => `topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
duration: 2s
script:
  - { at: 100ms, client: c1, do: increment, key: x }
  - { at: 1s, client: c2, do: increment, key: x }
faults: [{ ${fault} }]`;
  const STEP = 'at: 107ms, kind: clock-step, target: [n1, n2], by: 2s';

  class SecondClientOverstates extends RedLock {
    protected override driftUs(): number {
      return this.env.name === 'c2' ? -super.driftUs() : super.driftUs();
    }
  }

  it('excuses the validity of a lock whose servers jumped', () => {
    const run = runChanged('redlock', {}, withFault(STEP));
    expect([violatedOf(run), excusedOf(run)]).toEqual([[], ['validity-at-return']]);
  });

  it.each([
    ['a drift of the resource', 'at: 0ms, kind: clock-drift, target: n4, ppm: 500000'],
    ['a drift within the margin', 'at: 0ms, kind: clock-drift, target: [n1, n2, n3], ppm: 1000'],
    ['an earlier, excused violation', STEP],
    ['a jump without which it is wrong too', STEP.replace('107ms', '1007ms')],
  ])('reports an overstated validity despite %s', (_, fault) => {
    const run = runChanged('redlock', { lock: SecondClientOverstates }, withFault(fault));
    expect(run.properties).toContainEqual(
      expect.objectContaining({ name: 'validity-at-return', verdict: 'violated', nodes: ['c2'] }),
    );
  });

  it('expects no expiry cycle from a restarted server whose clock is frozen', () => {
    const run = runText(`protocol: redlock
topology: { servers: 4, clients: 1 }
config: { aof: always, ttl: 1s, hold: 500ms }
duration: 3s
script: [{ at: 100ms, client: c1, do: increment, key: x }]
faults:
  - { at: 200ms, until: 2s, kind: kill, target: n1 }
  - { at: 2s, for: 500ms, kind: clock-freeze, target: n1 }`);
    expect(violatedOf(run)).toEqual([]);
  });

  const RACE = readFileSync(new URL('redlock/token-race.yaml', import.meta.url), 'utf8');

  it('gives a token to only one of two holders', () => {
    expect(violatedOf(runText(RACE))).toEqual(['mutual-exclusion-grant']);
  });

  it('never excuses a token that was issued twice', () => {
    const run = runText(
      acceptRisks(RACE.replace(/^properties.*/m, 'bug: token-accepted-twice\nrunToEnd: false')),
    );
    expect([violatedOf(run), excusedOf(run)]).toEqual([
      ['token-monotone'],
      ['mutual-exclusion-grant', 'validity-at-return'],
    ]);
  });
});

describe('a RedLock client that is not served after a clock was set back', () => {
  class NeverLocksX extends RedLock {
    override acquire(...[key, then, retries]: Parameters<RedLock['acquire']>): void {
      if (key === 'x' && this.clockUs() > 1_000_000) this.begin(key);
      else super.acquire(key, then, retries);
    }
  }

  it.each([
    ['is excused if a majority keeps its key', RedLock, 'x', 'n1, n2', [[], ['liveness']]],
    ['fails if a minority keeps its key', NeverLocksX, 'x', 'n1', [['liveness'], []]],
    ['fails if a majority keeps another key', NeverLocksX, 'y', 'n1, n2', [['liveness'], []]],
  ])('%s', (_, lock, key, servers, expected) => {
    const run = runChanged(
      'redlock',
      { lock },
      `topology: { servers: 4, clients: 2 }
config: { ttl: 1s }
duration: 2s
script:
  - { at: 100ms, client: c1, do: increment, key: x }
  - { at: 500ms, client: c2, do: increment, key: ${key} }
faults:
  - { when: { mark: acquired, node: c2 }, kind: kill, target: c2, for: 100ms }
  - { at: 800ms, kind: clock-step, target: [${servers}], by: -5m }`,
    );
    expect([violatedOf(run), excusedOf(run)]).toEqual(expected);
  });
});

describe('a ZooKeeper session that expires while its server responds', () => {
  const withFault = (fault: string) => `topology: { servers: [z1, z2, z3, store], clients: 2 }
config: { tick: 200ms, sessionTimeout: 1500ms, fence: czxid, holds: { c1: 5s } }
network: { latency: 2ms }
duration: 7s
script:
  - { at: 700ms, client: c1, do: increment, key: x }
  - { at: 1s, client: c2, do: increment, key: x }
faults: [{ at: 1200ms, mayMiss: true, ${fault} }]`;
  const runSeeds = (classes: object, fault: string) =>
    ['1', '2', '3', '4', '5', '6'].map((seed) =>
      runChanged('zookeeper', classes, withFault(fault), seed),
    );

  it('is excused if the news for the leader was lost', () => {
    const runs = runSeeds({}, 'kind: messages, types: [Touch], drop: 100%');
    expect(runs.flatMap(violatedOf)).toEqual([]);
    expect(runs.flatMap(excusedOf)).toContain('belief-within-grant');
  });

  it('is a failure if the leader ignores that news, whatever else was lost', () => {
    class IgnoresTouches extends ZookeeperServer {
      override onMessage(...[from, message, replyTo]: Parameters<ZookeeperServer['onMessage']>) {
        if (message.type !== 'Touch') super.onMessage(from, message, replyTo);
      }
    }
    const runs = runSeeds({ server: IgnoresTouches }, 'kind: messages, types: [Touch], drop: 20%');
    expect(runs.flatMap(violatedOf)).toContain('belief-within-grant');
  });

  it('is a failure if the server keeps serving without contact with a leader', () => {
    class KeepsItsLeader extends ZookeeperServer {
      override onTimer(name: string): void {
        if (name !== 'election' || this.replica.leaderId === null) super.onTimer(name);
      }
    }
    const ISOLATE = 'kind: isolate, target: z1';
    expect(runSeeds({}, ISOLATE).flatMap(violatedOf)).toEqual([]);
    expect(runSeeds({ server: KeepsItsLeader }, ISOLATE).flatMap(violatedOf)).toContain(
      'belief-within-grant',
    );
  });
});
