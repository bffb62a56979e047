import { describe, expect, it } from 'vitest';

import { OneRedis } from './one-redis.ts';

const texts = (redis: OneRedis): readonly string[] => redis.received.map(({ text }) => text);

describe('Redis pub/sub', () => {
  it('counts subscribers and delivers each message once', () => {
    const redis = new OneRedis();
    expect(redis.send('PUBLISH news early')).toBe(0);
    expect(redis.send('SUBSCRIBE news')).toEqual(['subscribe', 'news', 1]);
    expect(redis.send('SUBSCRIBE news')).toEqual(['subscribe', 'news', 1]);
    expect(redis.send('PUBLISH news one')).toBe(1);
    redis.wait(5);
    expect(texts(redis)).toEqual(['one']);
    expect(redis.send('UNSUBSCRIBE news')).toEqual(['unsubscribe', 'news', 0]);
    expect(redis.send('PUBLISH news two')).toBe(0);
    redis.wait(5);
    expect(texts(redis)).toEqual(['one']);
  });

  it('forgets subscribers on restart, even with an append-only file', () => {
    const redis = new OneRedis({ aof: 'always' });
    redis.send('SUBSCRIBE news');
    redis.send('SET k v');
    redis.kill();
    redis.restart();
    expect(redis.send('GET k')).toBe('v');
    expect(redis.send('PUBLISH news lost')).toBe(0);
  });

  it('with appendfsync always, publishes a release only once it is durable', () => {
    const redis = new OneRedis({ aof: 'always' });
    redis.send('SUBSCRIBE news');
    redis.send('SET lock mine');
    redis.start('EVAL release-and-tell 1 lock mine news');
    // The command arrives after 1 ms, and the fsync takes 2 ms.
    redis.wait(2.5);
    redis.powerLoss();
    redis.restart();
    redis.wait(10);
    expect(texts(redis)).toEqual([]);
    expect(redis.send('GET lock')).toBe('mine');
  });

  it('publishes a release only if the lock was released', () => {
    const redis = new OneRedis();
    redis.send('SUBSCRIBE news');
    redis.send('SET lock mine');
    expect(redis.send('EVAL release-and-tell 1 lock other news')).toBe(0);
    redis.wait(5);
    expect(texts(redis)).toEqual([]);
    expect(redis.send('EVAL release-and-tell 1 lock mine news')).toBe(1);
    redis.wait(5);
    expect(texts(redis)).toEqual(['released']);
  });

  it("returns the lock's remaining TTL for a failed acquire", () => {
    const redis = new OneRedis();
    expect(redis.send('EVAL try-acquire 1 lock mine 500')).toEqual({ simple: 'OK' });
    const leftMs = redis.send('EVAL try-acquire 1 lock other 500') as number;
    expect(leftMs).toBeGreaterThan(480);
    expect(leftMs).toBeLessThan(500);
    redis.wait(500);
    expect(redis.send('EVAL try-acquire 1 lock other 500')).toEqual({ simple: 'OK' });
  });
});
