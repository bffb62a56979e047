# yaml-language-server: $schema=../scenario.schema.json
name: fair-lock-waiter-crash
title: A waiter dies in the queue of a fair lock, and those behind it wait for its timeout
claim: >
  c2 dies as the first of the queue. The lock is free when c1 releases it, and stays free: c3 is not served before c2's
  timeout is over, which c1's release began anew. Then whoever asks first drops c2, and c3 has the lock. A dead waiter
  costs everybody fairWait, and no more than that.
source: 'Redisson, RedissonFairLock: threads that are gone are dropped when their time is over'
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
# c2 dies 500 ms before c1 releases: fairWait + 500 ms + a pause between two questions, and what messages and disks take.
require:
  { metrics: { dead-waiter-max: { atLeast: 2400ms, atMost: 2800ms }, grants: { atLeast: 2 } } }
faults:
  - { id: dies, at: 520ms, kind: kill, target: c2 }
