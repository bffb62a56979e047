# yaml-language-server: $schema=../scenario.schema.json
name: lock-set-faults
title: A multi-resource lock under random faults, without clock faults or data loss
claim: >
  The faults of redlock-extend-faults, for critical sections that need two locks in either order.
  Each node stores both keys or neither, despite lost, delayed and duplicated messages and crashes.
  Grants never overlap, and no applied write is lost.
source: 'Redis documentation, Distributed Locks with Redis'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 4 }
config:
  {
    aof: always,
    ttl: 1s,
    alsoLocks: { x: [y], y: [x] },
    extend: auto,
    extendThreshold: 700ms,
    maxExtensions: 3,
    fence: quorum-max-writeback,
    checkBelief: false,
    check: none,
    hold: [1ms, 900ms],
    retryCount: 20,
    retryDelay: 50ms,
    retryJitter: 40ms,
  }
network: { latency: [1ms, 5ms] }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
duration: 8s
liveness: 20s
workload: { mix: { increment: 3, read: 1 }, keys: 2, think: [5ms, 50ms] }
faults:
  weights:
    {
      isolate-client: 2,
      one-way-clients: 3,
      drop-clients: 3,
      delay-clients: 3,
      duplicate-clients: 2,
      reorder-clients: 2,
      clog-client: 2,
      kill-client: 2,
      pause-client: 2,
      kill-one: 3,
      power-loss-one: 3,
      pause-one: 2,
      slow-disk: 1,
      clock-drift: 0,
    }
  scheduled:
    - { id: gc-1, at: 2s, kind: pause, target: c1, for: 1500ms, mayMiss: true }
    - { id: gc-2, at: 4s, kind: pause, target: c2, for: 2s, mayMiss: true }
