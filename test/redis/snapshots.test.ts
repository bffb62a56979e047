import { describe, expect, it } from 'vitest';

import type { AofMode } from '../../src/redis/persistence/append-only-file.ts';
import { OneRedis } from './one-redis.ts';

const OK = { simple: 'OK' };
const REFUSED = {
  error: expect.stringMatching(/^MISCONF Redis is configured to save RDB/) as string,
};

/** Without an append-only file; a snapshot a second after a change, unless the points say something else. */
function snapshotting(points = [{ afterS: 1, changes: 1 }]): OneRedis {
  return new OneRedis({ aof: 'off', snapshots: { points, writeUs: 500_000 } });
}

describe('a server without an append-only file', () => {
  it('has after a power loss what its last snapshot had', () => {
    const redis = snapshotting();
    redis.send('SET early v');
    redis.wait(3_000);
    redis.send('SET late v');
    redis.powerLoss();
    redis.restart();
    expect([redis.send('GET early'), redis.send('GET late')]).toEqual(['v', null]);
  });

  it('saves no sooner than enough has changed', () => {
    const redis = snapshotting([{ afterS: 1, changes: 3 }]);
    redis.send('SET a v');
    redis.send('SET a w');
    redis.wait(5_000);
    redis.kill();
    redis.restart();
    expect(redis.send('GET a')).toBeNull();
    redis.send('RPUSH l 1 2 3');
    redis.wait(5_000);
    redis.kill();
    redis.restart();
    expect(redis.send('LLEN l')).toBe(3);
  });

  it('keeps the old snapshot while the new one is being written', () => {
    const redis = snapshotting();
    redis.send('SET a old');
    redis.wait(3_000);
    redis.send('SET a new');
    // The round that begins the next one, and half of the time that it takes.
    redis.wait(1_200);
    redis.kill();
    redis.restart();
    expect(redis.send('GET a')).toBe('old');
  });

  it('refuses writes after a snapshot that failed, until one succeeds', () => {
    const redis = snapshotting();
    const heal = redis.failSyncs();
    expect(redis.send('SET a v')).toEqual(OK);
    redis.wait(3_000);
    expect([redis.send('SET b v'), redis.send('GET a')]).toEqual([REFUSED, 'v']);
    heal();
    // It tries again after five seconds.
    redis.wait(7_000);
    expect(redis.send('SET b v')).toEqual(OK);
  });
});

describe('a planned stop', () => {
  it.each<AofMode>(['off', 'no', 'everysec', 'always'])('with aof %s loses nothing', (aof) => {
    const redis = new OneRedis({ aof });
    redis.send('SET lock v PX 60000');
    redis.stop();
    redis.wait(100);
    expect(redis.world.hosts[0]!.status).toBe('down');
    redis.powerLoss();
    redis.restart();
    expect(redis.send('GET lock')).toBe('v');
  });

  it('of a server that never saves loses everything, at once', () => {
    const redis = snapshotting([]);
    redis.send('SET lock v');
    redis.stop();
    expect(redis.world.hosts[0]!.status).toBe('down');
    redis.restart();
    expect(redis.send('GET lock')).toBeNull();
  });

  it('of a server that cannot save fails: it goes on, and refuses writes', () => {
    const redis = snapshotting();
    redis.send('SET lock v');
    redis.failSyncs();
    redis.stop();
    redis.wait(800);
    expect([redis.send('GET lock'), redis.send('DEL lock')]).toEqual(['v', REFUSED]);
  });
});
