# yaml-language-server: $schema=../scenario.schema.json
name: fair-lock-faults
title: A fair lock under random faults and client clock skew
claim: >
  Messages are lost and delayed, the server crashes and loses power, clients pause, and client
  clocks are skewed, drift and jump. All timeouts use the server's clock, so a waiter that keeps
  retrying is never overtaken, grants never overlap, and no applied write is lost. Belief is not
  checked, because pauses always violate it.
source: 'Redisson, RedissonFairLock'
protocol: redlock
topology: { servers: [redis, store], clients: 5 }
config:
  {
    aof: always,
    allowEven: true,
    fair: true,
    fairWait: 1s,
    fence: single-node-incr,
    checkBelief: false,
    check: none,
    ttl: 1s,
    retryCount: 40,
    retryDelay: 60ms,
    retryJitter: 50ms,
    hold: [1ms, 300ms],
  }
network: { latency: [1ms, 5ms] }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
clocks: { c1: { offset: 60m }, c2: { offset: -60m }, c3: { driftPpm: 50000 } }
duration: 8s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms] }
faults:
  weights: { kill-one: 3, power-loss-one: 3, pause-one: 2, slow-disk: 1, stalled-disk: 1 }
  scheduled:
    - {
        id: lossy,
        at: 500ms,
        kind: messages,
        from: clients,
        to: redis,
        drop: 20%,
        for: 1500ms,
        mayMiss: true,
      }
    - { id: gc-1, at: 2s, kind: pause, target: c1, for: 1500ms, mayMiss: true }
    - { id: gc-4, at: 4s, kind: pause, target: c4, for: 2s, mayMiss: true }
    - { id: ahead, at: 1s, kind: clock-step, target: c5, by: 30s, mayMiss: true }
    - { id: back, at: 3s, kind: clock-step, target: c5, by: -60s, mayMiss: true }
    - {
        id: silent,
        at: 2500ms,
        kind: messages,
        from: redis,
        to: c3,
        drop: 100%,
        for: 400ms,
        mayMiss: true,
      }
    - {
        id: late,
        at: 3500ms,
        kind: messages,
        from: c2,
        to: redis,
        delay: 700ms,
        for: 500ms,
        mayMiss: true,
      }
    - { id: dies, at: 5s, kind: kill, target: c2, for: 1s, mayMiss: true }
    - {
        id: lossy-again,
        at: 6s,
        kind: messages,
        from: redis,
        to: clients,
        drop: 30%,
        for: 1s,
        mayMiss: true,
      }
