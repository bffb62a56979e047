import { expect, it, onTestFinished, vi } from 'vitest';

import { RedLock } from '../../../src/protocols/locks/redlock/client/redlock.ts';
import { LockRecipe } from '../../../src/protocols/locks/zookeeper/client/lock-recipe.ts';
import { Reentrant } from '../../../src/protocols/locks/zookeeper/client/reentrant.ts';
import { ZkSession } from '../../../src/protocols/locks/zookeeper/client/session.ts';
import { Connection } from '../../../src/protocols/locks/zookeeper/client/connection.ts';
import { Replica } from '../../../src/protocols/locks/zookeeper/server/replica.ts';
import { AppendOnlyFile, Snapshots } from '../../../src/redis/index.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { bundled } from '../../bundled/bundled.ts';
import { runText, violatedOf } from '../run-text.ts';

type Method = (this: { id: number }, ...args: unknown[]) => unknown;
/** The property, the settings, and the method to replace. The replacement may call the original. */
type Case = [string, string, { prototype: object }, string, (original: Method) => Method];

const returning = (value?: unknown) => () => () => value;
const SHORT_SESSION = 'tick: 200ms, sessionTimeout: 1s';

const CASES: Record<string, Case[]> = {
  redlock: [
    [
      'renewal-keeps-lock',
      'extend: watchdog',
      RedLock,
      'keepsAlive',
      () => (lock) => (lock as { extensions: number }).extensions < 4,
    ],
    ['renewal-keeps-lock', 'ttl: 1s, extend: auto', RedLock, 'isExtended', returning(false)],
    ['saved-in-time', 'aof: everysec', AppendOnlyFile, 'onSynced', returning()],
    ['saved-in-time', 'save: 1 1', Snapshots, 'onTimer', returning(true)],
    ['retries-are-paced', 'hold: 200ms', RedLock, 'retryDelayUs', returning(0)],
    [
      'state-bounded',
      'aof: always, fence: quorum-max-writeback',
      AppendOnlyFile,
      'rewriteAt',
      returning(),
    ],
  ],
  zookeeper: [
    [
      'session-kept-alive',
      `${SHORT_SESSION}, checkBelief: false`,
      ZkSession,
      'onTimer',
      returning(),
    ],
    [
      'asked-holder-yields',
      `${SHORT_SESSION}, revokeAfter: 300ms`,
      LockRecipe,
      'onRevocationRequested',
      returning(),
    ],
    ['asked-holder-yields', 'revokeAfter: 300ms', LockRecipe, 'holdersBefore', returning([])],
    [
      'inner-release-keeps-lock',
      'reenter: true',
      Reentrant,
      'release',
      (release) =>
        function (lock, then) {
          release.call(this, lock, () => release.call(this, lock, then));
        },
    ],
    [
      'traffic-bounded',
      'hold: 500ms',
      LockRecipe,
      'watch',
      (watch) =>
        function* (...args) {
          yield* watch.apply(this, args) as Generator;
          return false;
        },
    ],
    [
      'logs-converge',
      '',
      Replica,
      'step',
      (step) =>
        function (...args) {
          if (this.id !== 2) step.apply(this, args);
        },
    ],
    ['state-bounded', 'snapshotEvery: 10', Replica, 'compact', returning()],
    ['state-bounded', '', Connection, 'received', returning()],
  ],
};

for (const [protocol, cases] of Object.entries(CASES))
  it.each(cases)(
    `${protocol} violates %s with { %s } only if it is broken`,
    (property, config, { prototype }, method, replace) => {
      const text = `protocol: ${protocol}
topology: { servers: 4, clients: 2 }
config: { ${config} }
network: { latency: 1ms }
duration: 2s
runToEnd: ${property === 'logs-converge'}
workload: { mix: { increment: 1 }, keys: 1, think: [1ms, 5ms] }`;
      expect(runText(text).properties.find(({ name }) => name === property)).toMatchObject({
        verdict: 'holds',
      });
      const methods = prototype as Record<string, Method>;
      const broken = replace(methods[method]!);
      vi.spyOn(methods, method).mockImplementation(broken);
      onTestFinished(() => vi.restoreAllMocks());
      expect(violatedOf(runText(text))).toContain(property);
    },
  );

it('a ZooKeeper follower that its leader cannot hear lets its clients go', () => {
  // With this seed, the link from n2 to the leader stays clogged.
  const run = runText(
    `protocol: zookeeper
topology: { servers: 4, clients: 6 }
config: { tick: 200ms, sessionTimeout: 1500ms, fence: czxid, hold: [ 5ms, 3s ], snapshotEvery: 10, cleanParent: true }
network: { latency: [ 1ms, 40ms ], loss: 0%, duplicate: 0%, reorder: 0% }
disk: { sync: 10ms, unsynced: subset, torn: 0% }
ties: fifo
duration: 6s
liveness: { extend: true, heal: quorum-core, within: 46s }
workload: { mix: { increment: 1, read: 0 }, keys: 5, think: [ 1ms, 5ms ] }
nemesis: { profile: default, weights: { clog: 5, one-way-clients: 6, drop-clients: 8, late: 8 }, gap: [ 150ms, 600ms ], for: [ 200ms, 800ms ] }
properties: { linearizable: holds, sequential: holds }
`,
    '912980',
  );
  expect(run.faults).toContainEqual(expect.objectContaining({ kind: 'clog', state: 'active' }));
  expect(violatedOf(run)).toEqual([]);
});

it('the retries of the final reads do not count as a loop of the system', () => {
  const result = runScenario(bundled('redlock/tokens-as-text'), { seed: '781795831' });
  expect(violatedOf(result)).toContain('liveness');
  expect(violatedOf(result)).not.toContain('traffic-bounded');
});
