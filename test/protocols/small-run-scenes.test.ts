import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runText } from './run-text.ts';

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
  'a lock handed over in an ensemble': handedOver,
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
  'a write, a delete and a read at a quorum': allOk,
  'two conflicting ballots': { outcomes: { op3: 'ok' } },
  'conflicting writes in two regions': allOk,
  'two writes and a read in a chain': allOk,
};

describe.each(['raft', 'multi-paxos', 'replication', 'redlock', 'zookeeper', 'etcd'])(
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
        const unmet = runText(text, seed).properties.filter(({ verdict }) => verdict !== 'holds');
        expect(unmet.map(({ sentence }) => sentence)).toEqual([]);
      }
    });
  },
);
