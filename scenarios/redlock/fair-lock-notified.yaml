# yaml-language-server: $schema=../scenario.schema.json
name: fair-lock-notified
title: A fair lock notifies only the first waiter
claim: >
  The server's queue identifies the next waiter, so only that one is notified. This is as fair as
  polling, and the lock is not idle until the first waiter's next retry.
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
