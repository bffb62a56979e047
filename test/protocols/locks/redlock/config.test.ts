import { describe, expect, it } from 'vitest';

import { ConfigError } from '../../../../src/protocols/kit/protocol.ts';
import { driftOf, quorumOf } from '../../../../src/protocols/locks/redlock/config.ts';
import { redlock } from '../../../../src/protocols/locks/redlock/index.ts';
import { matchMessage } from '../../../message.ts';

function refusal(input: Record<string, unknown>, servers = 6): ConfigError {
  try {
    redlock.parseConfig(input, servers);
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
  throw new Error('was accepted');
}

describe('the configuration of RedLock', () => {
  it('has the documented defaults', () => {
    const config = redlock.parseConfig({}, 6);
    expect(config).toMatchObject({ nodes: 5, ttlUs: 10_000_000, nodeTimeoutUs: 50_000 });
    expect(driftOf(config)).toBe(102_000);
  });

  it('counts a majority of all nodes', () => {
    expect([3, 4, 5].map(quorumOf)).toEqual([2, 3, 3]);
  });

  it('explains why fewer than three nodes, or an even number, are no good, and takes them when told to', () => {
    expect(refusal({}, 3).message).toEqual(matchMessage());
    expect(refusal({}, 5).message).toEqual(matchMessage());
    expect(refusal({}, 3).fix).toEqual(matchMessage('servers: 4', 3));
    expect(refusal({}, 5).fix).toEqual(matchMessage('servers: 6', 5, 'allowEven: true'));
    expect(redlock.parseConfig({ allowEven: true }, 5).nodes).toBe(4);
  });

  it('wants a waiter of a fair lock to be able to ask again before it is dropped', () => {
    const fair = { fair: true, allowEven: true };
    expect(refusal({ ...fair, fairWait: '350ms' }, 2).key).toBe('fairWait');
    expect(redlock.parseConfig({ ...fair, fairWait: '351ms' }, 2).fair).toBe(true);
  });

  it('takes several locks at once only where that is one script, and each of them once', () => {
    expect(redlock.parseConfig({ alsoLocks: { x: ['y', 'z'] } }, 6).alsoLocks).toEqual({
      x: ['y', 'z'],
    });
    expect(refusal({ alsoLocks: { x: ['x'] } }).message).toContain('twice');
    expect(refusal({ alsoLocks: { x: ['y', 'y'] } }).fix).toContain('once');
    expect(refusal({ alsoLocks: { x: 'y' } }).fix).toBe('write { x: [y, z] }');
    expect(refusal({ alsoLocks: { x: ['y'] }, wait: 'notify' }).message).toContain('one lock');
    const fair = { fair: true, allowEven: true };
    expect(refusal({ ...fair, alsoLocks: { x: ['y'] } }, 2).message).toContain('queue');
  });

  it('takes servers for such as Redis is installed', () => {
    const { redis } = redlock.parseConfig({}, 6);
    expect(redis).toMatchObject({ aof: 'off', memory: { maxBytes: 0, policy: 'noeviction' } });
    const points = redis.snapshots.points.map(({ afterS, changes }) => [afterS, changes]);
    expect(points.flat().join(' ')).toBe('3600 1 300 100 60 10000');
  });

  it('reads save points and sizes as redis.conf has them', () => {
    const points = (save: unknown) => redlock.parseConfig({ save }, 6).redis.snapshots.points;
    expect(points('900 1')).toEqual([{ afterS: 900, changes: 1 }]);
    expect([points(''), points('none')]).toEqual([[], []]);
    for (const save of ['900', '900 x', 900, [900, 1]])
      expect(refusal({ save }).fix).toContain('save: 900 1 300 10');
    const bytes = (maxmemory: unknown) =>
      redlock.parseConfig({ maxmemory }, 6).redis.memory.maxBytes;
    expect(['1000', 1000, '1k', '1kb', '2MB'].map(bytes)).toEqual([
      1000,
      1000,
      1000,
      1024,
      2 ** 21,
    ]);
    expect(refusal({ maxmemory: '100 apples' }).fix).toContain('100mb');
  });

  it('refuses what of a server has no effect', () => {
    expect(refusal({ aof: 'always', save: '900 1' }).message).toEqual(matchMessage('aof: off'));
    expect(refusal({ maxmemoryPolicy: 'allkeys-lru' }).message).toContain('without maxmemory');
    expect(refusal({ neighbourTtl: '1s' }).message).toContain('without neighbourWrites');
  });

  it('keeps a released lock no longer than it can live, and only where nobody waits to be told', () => {
    expect(refusal({ ttl: '1s', lockAtLeast: '2s' }).fix).toEqual(matchMessage('ttl'));
    expect(refusal({ lockAtLeast: '2s', wait: 'notify' }).fix).toContain('wait: poll');
  });

  it('says what a range is when one is empty, and by how much a period is too short', () => {
    expect(refusal({ hold: [] })).toMatchObject({
      message: 'hold is []',
      fix: 'write [shortest, longest]',
    });
    expect(refusal({ replication: 'async', failoverAfter: '2ms' }, 3).message).toEqual(
      matchMessage('failoverAfter', '"2ms"', '3ms'),
    );
  });

  it('knows nothing by a name that nobody has written, even if every object has it', () => {
    const { alsoLocks, holdsUs } = redlock.parseConfig(
      { alsoLocks: { x: ['y'] }, holds: { c1: '1s' } },
      6,
    );
    expect(alsoLocks['constructor']).toBeUndefined();
    expect(holdsUs['constructor']).toBeUndefined();
  });

  it.each([
    ['ttl', { ttl: '50ms' }],
    ['driftPpm', { ttl: '60ms', driftConst: '60ms' }],
    ['retryJitter', { retryDelay: '10ms' }],
    ['resourceChecks', { resourceChecks: true }],
    ['fence', { fence: 'quorum-max-writeback', resourceChecks: false }],
    ['fence', { fence: 'single-node-incr', aof: 'off' }],
    ['fence', { fence: 'single-node-incr', aof: 'no' }],
    ['fence', { fence: 'single-node-incr', aof: 'everysec' }],
    ['fairWait', { fairWait: '9s' }],
    ['maxExtensions', { maxExtensions: 3 }],
    ['extendThreshold', { extend: 'watchdog', extendThreshold: '1s' }],
    ['replicationDelay', { replicationDelay: '1s' }],
    ['failoverAfter', { failoverAfter: '1s' }],
    ['ttl', { ttl: null }],
    ['ttl', { ttl: '99999999999999999999s' }],
    ['nodeTimeout', { nodeTimeout: '0ms' }],
    ['extendThreshold', { extend: 'auto', extendThreshold: '10s' }],
    ['replication', { replication: 'async' }],
    ['aof', { aof: 'sometimes' }],
    ['hold', { hold: ['2s', '1s'] }],
    ['ttl', { ttl: '999us', nodeTimeout: '500us', driftConst: '0ms' }],
    ['activeExpiry', { activeExpiry: '0s' }],
    ['resourceTimeout', { resourceTimeout: '0s' }],
    ['alsoLocks', { alsoLocks: { x: ['fence:x'] } }],
    ['holds', { holds: { c1: 9 } }],
    ['fair', { fair: true }],
    ['ttll', { ttll: '1s' }],
  ])('refuses an unworkable %s with a reason and a fix', (key, input) => {
    const error = refusal(input);
    expect(error.key).toBe(key);
    expect(error.fix).not.toBe('');
  });
});
