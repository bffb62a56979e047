import { expect, test } from 'vitest';

import { etcd } from '../../../src/services/servers/etcd/index.ts';
import { CallLog } from '../../../src/sim/calls/call-log.ts';
import { findCalls, findMeanings } from '../../sim/calls/call-lines.ts';
import { matchMessage } from '../../message.ts';
import type { ServiceWorld } from '../runtime/service-world.ts';
import { clusterWorld, linesOf } from './cluster-world.ts';

const MEMBERS = ['etcd1', 'etcd2', 'etcd3'];

const ENV = { ETCD: MEMBERS.map((name) => `http://${name}:2379`).join(',') };

const clusterWith = (programs: readonly string[]): ServiceWorld =>
  clusterWorld(MEMBERS, etcd({ members: MEMBERS.length }), ENV, programs);

test('common etcd3 operations work', async () => {
  const world = clusterWith(['etcd-tour.cjs']);
  const { calls } = CallLog.of(world.simulation);
  await world.simulation.runAsync({ untilUs: 20_000_000 });
  expect(linesOf(world)).toEqual([
    'keys {"a":"1","b":"2"} ',
    'put w/1 x',
    'compared true false',
    'delete w/1',
    'put w/leased z',
    'kept alive z',
    'delete w/leased',
    'ended ',
    'locked EtcdLockFailedError',
    'free true',
    'leader first',
    'leader next',
    'in a transaction 2',
    matchMessage(12, 'UNIMPLEMENTED', 'Auth/UserAdd'),
  ]);
  expect(findMeanings(calls, '*/Put', '*/LeaseKeepAlive', '*/Watch')).toEqual([
    'write: replace a',
    'heartbeat',
    expect.stringContaining('read (subscribe etcdserverpb.Watch/Watch): read w/'),
  ]);
  expect(findCalls(calls, '*/Put', 'etcd*/Watch event', '*/UserAdd')).toEqual([
    'etcdserverpb.KV/Put a 1 => OK',
    '< etcdserverpb.Watch/Watch event w/1 x',
    expect.stringContaining('=> !UNIMPLEMENTED'),
  ]);
});

test('concurrent calls on one connection can take effect in either order', async () => {
  const world = clusterWith(['etcd-concurrent.cjs']);
  await world.simulation.runAsync({ untilUs: 5_000_000 });
  expect(linesOf(world)).toEqual(['first second']);
});

test.each([
  [{}, 1_000],
  [{ electionTimeoutMs: 3_000 }, 3_000],
])('with %j, the members miss their leader for %d ms before an election', async (options, ms) => {
  const { simulation, hosts } = clusterWorld(MEMBERS, etcd({ members: 3, ...options }), ENV, []);
  const findLeader = () => hosts.find(({ program }) => program?.replica.role === 'leader');
  const hasLeader: boolean[] = [];
  simulation.control(8_000_000, 'kill', () => findLeader()!.crash('process-kill'));
  // The last heartbeat was up to a tenth of the timeout before the kill.
  for (const share of [0.9, 4])
    simulation.control(8_000_000 + share * ms * 1_000, 'look', () => {
      hasLeader.push(findLeader() !== undefined);
    });
  await simulation.runAsync({ untilUs: 21_000_000 });
  expect(hasLeader).toEqual([false, true]);
});
