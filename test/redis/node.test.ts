import { describe, expect, it } from 'vitest';

import type { AofMode } from '../../src/redis/persistence/append-only-file.ts';
import { OneRedis } from './one-redis.ts';

const OK = { simple: 'OK' };

function afterCrash(aof: AofMode, how: 'kill' | 'powerLoss', waitMs: number): unknown {
  const redis = new OneRedis({ aof });
  expect(redis.send('SET k v NX PX 60000')).toEqual(OK);
  redis.wait(waitMs);
  redis[how]();
  redis.restart();
  return redis.send('GET k');
}

describe('data that survives a restart', () => {
  it.each([
    ['off', 'kill', 3_000, null],
    ['no', 'kill', 0, 'v'],
    ['everysec', 'kill', 0, 'v'],
    ['always', 'kill', 0, 'v'],
    ['off', 'powerLoss', 3_000, null],
    ['no', 'powerLoss', 3_000, null],
    ['everysec', 'powerLoss', 100, null],
    ['everysec', 'powerLoss', 1_100, 'v'],
    ['always', 'powerLoss', 0, 'v'],
  ] as const)('with aof %s after a %s, %i ms after the write: %s', (aof, how, waitMs, kept) => {
    expect(afterCrash(aof, how, waitMs)).toBe(kept);
  });
});

describe('with everysec, while an fsync is in progress', () => {
  /**
   * Returns which keys survive: one that the fsync covers, and one that was written just after it
   * started.
   */
  function findSurvivingKeys(
    syncMs: number,
    waitMs: number,
    how: 'kill' | 'powerLoss',
  ): readonly unknown[] {
    const redis = new OneRedis({ aof: 'everysec' }, 'none', syncMs);
    redis.wait(1_000);
    redis.send('SET synced v');
    expect(redis.send('SET meanwhile v')).toEqual(OK);
    redis.wait(waitMs);
    redis[how]();
    redis.restart();
    return ['synced', 'meanwhile'].filter((key) => redis.send(['EXISTS', key]) === 1);
  }

  it('an acknowledged write is buffered in memory and lost in a kill', () => {
    expect(findSurvivingKeys(500, 0, 'kill')).toEqual(['synced']);
  });

  it('a buffered write reaches the page cache at the first flush after the fsync', () => {
    expect(findSurvivingKeys(500, 700, 'kill')).toEqual(['synced', 'meanwhile']);
  });

  it('a write is buffered for at most two seconds', () => {
    expect(findSurvivingKeys(60_000, 1_500, 'kill')).toEqual(['synced']);
    expect(findSurvivingKeys(60_000, 2_100, 'kill')).toEqual(['synced', 'meanwhile']);
  });

  it('the first write in a second is fsynced immediately, and the next one a second later', () => {
    expect(findSurvivingKeys(2, 150, 'powerLoss')).toEqual(['synced']);
    expect(findSurvivingKeys(2, 1_100, 'powerLoss')).toEqual(['synced', 'meanwhile']);
  });

  it('buffered writes are fsynced as soon as a slow fsync ends, if a second has passed', () => {
    expect(findSurvivingKeys(3_200, 6_300, 'powerLoss')).toEqual(['synced']);
    expect(findSurvivingKeys(3_200, 6_700, 'powerLoss')).toEqual(['synced', 'meanwhile']);
  });
});

describe('with everysec, after a failed fsync', () => {
  const REFUSED = { error: 'MISCONF Errors writing to the AOF file: Input/output error' };

  /**
   * Returns a server with two keys. The fsync for the second has failed, and the disk has since
   * recovered.
   */
  function createFailingServer(): OneRedis {
    const redis = new OneRedis({ aof: 'everysec' });
    redis.send('SET lasting v');
    redis.wait(2_000);
    const heal = redis.failSyncs();
    expect(redis.send('SET lock v PX 2000')).toEqual(OK);
    redis.wait(10);
    heal();
    return redis;
  }

  it('writes and PING are rejected, and reads succeed', () => {
    const redis = createFailingServer();
    expect(redis.send('SET other v')).toEqual(REFUSED);
    expect(redis.send('EVAL release 1 lock v')).toEqual(REFUSED);
    expect(redis.send('PING')).toEqual(REFUSED);
    expect(redis.send('GET lock')).toBe('v');
  });

  it('a key expiry triggers a new fsync, after which writes are accepted', () => {
    const redis = createFailingServer();
    redis.wait(1_900);
    expect(redis.send('SET other v')).toEqual(REFUSED);
    redis.wait(300);
    expect(redis.send('SET other v')).toEqual(OK);
  });

  it('a later power loss loses the data of the failed fsync, but not earlier data', () => {
    const redis = createFailingServer();
    redis.wait(1_000);
    redis.powerLoss();
    redis.restart();
    expect(redis.send('GET lock')).toBeNull();
    expect(redis.send('GET lasting')).toBe('v');
  });

  it('a restarted server accepts writes', () => {
    const redis = createFailingServer();
    redis.kill();
    redis.restart();
    expect(redis.send('SET other v')).toEqual(OK);
  });
});

it('with always, a failed fsync terminates the process without a reply', () => {
  const redis = new OneRedis({ aof: 'always' });
  redis.failSyncs();
  const replies = redis.start('SET k v');
  redis.wait(10);
  expect(replies).toEqual([]);
  expect(redis.world.hosts[0]!.status).toBe('down');
});

describe('time to live', () => {
  it('keeps elapsing while the server is down', () => {
    const redis = new OneRedis();
    redis.send('SET k v PX 1000');
    redis.kill();
    redis.wait(600);
    redis.restart();
    expect(redis.send('PTTL k')).toBeLessThan(400);
    redis.kill();
    redis.wait(500);
    redis.restart();
    expect(redis.send('GET k')).toBeNull();
  });

  it('uses the wall clock, so a clock jump expires the key', () => {
    const redis = new OneRedis();
    redis.send('SET k v PX 10000');
    redis.stepClock(10_001);
    expect(redis.send('GET k')).toBeNull();
  });

  it('is unaffected by a clock jump with the monotonic expiry clock', () => {
    const redis = new OneRedis({ expiryClock: 'monotonic' });
    redis.send('SET k v PX 10000');
    redis.stepClock(10_001);
    expect(redis.send('GET k')).toBe('v');
  });

  it('hides an expired key immediately, and frees it in the next active expiry cycle', () => {
    const redis = new OneRedis();
    redis.send('SET k v PX 150');
    redis.wait(155);
    expect(redis.node.store.stored('k')?.value).toBe('v');
    redis.wait(100);
    expect(redis.node.store.stored('k')).toBeUndefined();
  });
});

it("a power loss keeps all of a script's changes or none", () => {
  const ask = (waiter: string): string => `EVAL fair-acquire 3 x q t ${waiter} 60000 60000`;
  const redis = new OneRedis({ aof: 'always' }, 'prefix');
  redis.send(ask('holder'));
  for (let round = 1; round <= 20; round += 1) {
    redis.start(ask(`waiter-${round}`));
    redis.wait(2);
    redis.powerLoss();
    redis.restart();
    expect(redis.send('ZCARD t')).toBe(redis.send('LLEN q'));
  }
});

it('a restarted server serves requests only after the restart delay', () => {
  const redis = new OneRedis({ aof: 'off', restartDelayUs: 5_000_000 });
  redis.kill();
  redis.restart();
  expect(redis.node.role).toBe('starting');
  redis.wait(5_000);
  expect(redis.node.role).toBe('primary');
  expect(redis.send('PING')).toEqual({ simple: 'PONG' });
});

it('a restart clears the script cache', () => {
  const redis = new OneRedis();
  redis.send('SCRIPT LOAD release');
  expect(redis.send('EVALSHA release 1 k v')).toBe(0);
  redis.kill();
  redis.restart();
  expect(redis.send('EVALSHA release 1 k v')).toMatchObject({
    error: expect.stringContaining('NOSCRIPT') as string,
  });
});

it('with aof always, no reply is sent before the write is durable', () => {
  const redis = new OneRedis({ aof: 'always' });
  const before = redis.world.simulation.nowUs;
  redis.send('SET k v');
  expect(redis.world.disks.syncs).toBe(1);
  expect(redis.world.simulation.nowUs - before).toBeGreaterThanOrEqual(4_000);
});
