# yaml-language-server: $schema=../scenario.schema.json
name: fair-lock-notified
title: The first of the queue is told that the lock is free
claim: >
  The queue on the server knows who is next, so that one waiter is told and no other: as fair as the queue that is polled,
  and the lock does not lie idle until the first waiter happens to ask.
source: 'Redisson, RedissonFairLock: one channel for each waiter'
protocol: redlock
topology: { servers: [redis, store], clients: 6 }
config:
  {
    allowEven: true,
    fair: true,
    wait: notify,
    fence: single-node-incr,
    ttl: 2s,
    retryCount: -1,
    hold: [20ms, 80ms],
  }
network: { latency: [1ms, 3ms] }
duration: 6s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms] }
require: { metrics: { overtakes: { atMost: 0 }, grants: { atLeast: 120 } } }
