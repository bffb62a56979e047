import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { acceptRisks, runText } from './run-text.ts';

const leaders = (atLeast: number) => ({ mark: 'leader', atLeast });
const HANDOVER = ['c1', 'c2'].map((node) => ({ mark: 'acquired', node }));
const handedOver = { events: HANDOVER, outcomes: { op1: 'ok', op2: 'ok' } };
const takenOver = { events: HANDOVER, outcomes: { op1: 'fail', op2: { ok: 1 } } };
const fencedOff = { ...takenOver, events: [{ message: 'ResourceWrite', from: 'c1' }] };
const allOk = { outcomes: { op1: 'ok', op2: 'ok', op3: 'ok' } };

/** The `require:` section that shows that a small run does what its name says. */
const REQUIREMENTS: Record<string, object> = {
  'an election with a write and a read': {
    events: [leaders(1)],
    outcomes: { op1: 'ok', op2: 'ok' },
  },
  'a leader that loses its followers one by one': {
    events: [leaders(2)],
    outcomes: { op1: 'ok', op2: 'ok' },
  },
  'a write that times out while all servers restart': {
    events: [leaders(2)],
    outcomes: { op1: 'ok', op2: 'info' },
  },
  'a write and a local read (leaderLocal)': { outcomes: { op1: 'ok', op2: 'ok' } },
  'a write and a local read (anyLocal)': { outcomes: { op1: 'ok', op2: 'ok' } },
  'a leadership transfer': { events: [{ message: 'TimeoutNow' }, leaders(2)] },
  'a snapshot sent to a follower': {
    events: [
      { message: 'InstallSnapshot', to: 'n3', on: 'delivered' },
      { mark: 'apply', node: 'n3' },
    ],
  },
  'a membership change that replaces the leader': {
    events: [{ mark: 'role', node: 'n1', where: { cause: 'removed' } }, leaders(2)],
  },
  'a lock handed over': handedOver,
  'a lock handed over to a reader': handedOver,
  'a lock handed over before the ensemble changes its leader': {
    ...handedOver,
    events: [leaders(2)],
  },
  'a lock handed over in a cluster': handedOver,
  'a lock extended beyond its first lease': { ...handedOver, events: [{ message: 'Extend' }] },
  'two waiters in the queue of a renewed lock': {
    events: [{ message: 'Extend' }],
    outcomes: { op1: { ok: 1 }, op2: { ok: 2 }, op3: { ok: 3 } },
  },
  'a fenced holder that is paused beyond its lease': fencedOff,
  'a fenced holder that is paused beyond its session': fencedOff,
  'a holder that is cut off until its lease expires': takenOver,
  'a holder that is cut off until its session expires': takenOver,
  'two writes and a read at a primary': allOk,
  'a failover between two majority writes': { ...allOk, metrics: { failovers: { atLeast: 1 } } },
  'a write, a delete and two reads at a quorum': allOk,
  'two conflicting ballots': { outcomes: { op3: 'ok' } },
  'conflicting writes in two regions': allOk,
  'two writes, a read and a cas in a chain': { outcomes: { op3: { ok: 2 }, op4: 'ok' } },
  'a lock handed over across a failover': { ...handedOver, events: [{ mark: 'promoted' }] },
  'a lock that a full server evicts': { events: [{ mark: 'evicted' }, ...HANDOVER] },
  'a lock handed over by a naive recipe': handedOver,
  'a lock on a server that shuts down gracefully': {
    ...handedOver,
    events: [{ mark: 'restarted', where: { keys: 1 } }],
  },
  'a session that expires while the former leader is cut off': {
    events: [{ message: 'InstallSnapshot', to: 'n1', on: 'delivered' }, ...HANDOVER],
  },
  'two writes and two reads': allOk,
  'a key that moves to a new shard': { ...allOk, events: [{ message: 'Given' }] },
  ...Object.fromEntries(
    ['delete-after', 'delete-before', 'delete-twice', 'set-after', 'write-behind'].map((policy) => [
      // Not product wording: the name of a small run.
      `writes and reads through a cache (${policy})`,
      { ...allOk, events: [{ message: 'Set' }] },
    ]),
  ),
  'writes and reads through a cache (none)': allOk,
};

describe.each(['raft', 'multi-paxos', 'replication', 'redlock', 'zookeeper', 'etcd', 'tiers'])(
  'the small runs of %s',
  (protocol) => {
    it.each(PROTOCOLS[protocol]!.campaign!.smallRuns!)('include $name', ({ name, ...run }) => {
      expect(REQUIREMENTS).toHaveProperty([name]);
      const text = stringify(
        {
          protocol,
          ...run,
          network: { latency: ['1ms', '2ms'] },
          disk: { sync: '1ms' },
          liveness: { check: 'full' },
          require: REQUIREMENTS[name],
        },
        { aliasDuplicateObjects: false },
      );
      for (const seed of ['1', '2']) {
        const unmet = runText(acceptRisks(text), seed).properties.filter(
          ({ verdict, declared }) => verdict !== 'holds' && verdict !== declared,
        );
        expect(unmet.map(({ sentence }) => sentence)).toEqual([]);
      }
    });
  },
);
