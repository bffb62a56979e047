# yaml-language-server: $schema=../scenario.schema.json
name: fair-lock-waiter-crash
title: A crashed waiter blocks a fair lock until its timeout
claim: >
  c2 crashes at the head of the queue. After c1's release the lock stays free until c2's timeout,
  which that release restarted. The next request then drops c2, and c3 gets the lock. A crashed
  waiter delays the others by at most fairWait.
source: 'Redisson, RedissonFairLock: dead threads are dropped after their timeout'
protocol: redlock
topology: { servers: [redis, store], clients: 3 }
config:
  {
    allowEven: true,
    fair: true,
    fairWait: 2s,
    ttl: 3s,
    holds: { c1: 1s },
    hold: 100ms,
    retryCount: -1,
    retryDelay: 100ms,
    retryJitter: 40ms,
  }
network: { latency: [1ms, 2ms] }
duration: 6s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 200ms, client: c2, do: increment, key: x }
  - { id: c, at: 400ms, client: c3, do: increment, key: x }
# c2 crashes 500 ms before c1 releases. The bound is fairWait + 500 ms + one retry delay + network
# and disk latency.
require:
  { metrics: { dead-waiter-max: { atLeast: 2400ms, atMost: 2800ms }, grants: { atLeast: 2 } } }
faults:
  - { id: dies, at: 520ms, kind: kill, target: c2 }
