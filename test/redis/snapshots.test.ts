import { describe, expect, it } from 'vitest';

import type { AofMode } from '../../src/redis/persistence/append-only-file.ts';
import { OneRedis } from './one-redis.ts';

const OK = { simple: 'OK' };
const REFUSED = {
  error: expect.stringMatching(/^MISCONF Redis is configured to save RDB/) as string,
};

/**
 * Creates a server without an append-only file. By default it takes a snapshot one second after a
 * change.
 */
function snapshotting(points = [{ afterS: 1, changes: 1 }]): OneRedis {
  return new OneRedis({ aof: 'off', snapshots: { points, writeUs: 500_000 } });
}

describe('a server without an append-only file', () => {
  it('recovers its last snapshot after a power loss', () => {
    const redis = snapshotting();
    redis.send('SET early v');
    redis.wait(3_000);
    redis.send('SET late v');
    redis.powerLoss();
    redis.restart();
    expect([redis.send('GET early'), redis.send('GET late')]).toEqual(['v', null]);
  });

  it('saves only after enough changes', () => {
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
    // Wait until the next snapshot has started and is half written.
    redis.wait(1_200);
    redis.kill();
    redis.restart();
    expect(redis.send('GET a')).toBe('old');
  });

  it('rejects writes after a failed snapshot, until one succeeds', () => {
    const redis = snapshotting();
    const heal = redis.failSyncs();
    expect(redis.send('SET a v')).toEqual(OK);
    redis.wait(3_000);
    expect([redis.send('SET b v'), redis.send('GET a')]).toEqual([REFUSED, 'v']);
    heal();
    // The server retries after five seconds.
    redis.wait(7_000);
    expect(redis.send('SET b v')).toEqual(OK);
  });
});

describe('a graceful shutdown', () => {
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

  it('is immediate and loses everything if persistence is off', () => {
    const redis = snapshotting([]);
    redis.send('SET lock v');
    redis.stop();
    expect(redis.world.hosts[0]!.status).toBe('down');
    redis.restart();
    expect(redis.send('GET lock')).toBeNull();
  });

  it('fails if the server cannot save, which then keeps running and accepts writes', () => {
    const redis = snapshotting();
    redis.send('SET lock v');
    redis.failSyncs();
    redis.stop();
    redis.wait(800);
    expect([redis.send('GET lock'), redis.send('DEL lock')]).toEqual(['v', 1]);
  });
});
