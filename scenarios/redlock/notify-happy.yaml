# yaml-language-server: $schema=../scenario.schema.json
name: notify-happy
title: Contenders that are told of a release instead of asking again and again
claim: >
  Whoever does not get the lock listens for its release on all servers, asks once more, and waits to be told. It is a lock as
  good as the one whose contenders poll, and nobody waits for news of a release that came before it listened.
source: 'Redisson, RedissonLock.lock; Redis documentation, Pub/Sub'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 4 }
config: { ttl: 2s, wait: notify, retryCount: -1, retryDelay: 50ms, retryJitter: 40ms }
network: { latency: [1ms, 3ms] }
duration: 5s
liveness: 10s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms] }
require: { metrics: { grants: { atLeast: 60 } } }
