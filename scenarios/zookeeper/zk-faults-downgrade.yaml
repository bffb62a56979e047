# yaml-language-server: $schema=../scenario.schema.json
name: zk-faults-downgrade
title: Lock downgrades under random faults of all kinds
claim: >
  The faults of zk-faults-rw, and every writer downgrades to a read lock before it releases. No
  later writer gets in between its write and the end of its read, and the read-write guarantees
  still hold. The session timeout is long for the same reason as in zk-faults-rw.
source: 'apache/curator, InterProcessReadWriteLock, lock downgrading'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 4 }
config:
  {
    tick: 200ms,
    sessionTimeout: 3s,
    electionTimeout: 200ms,
    heartbeat: 40ms,
    lock: read-write,
    downgrade: true,
    checkBelief: false,
    hold: [1ms, 60ms],
  }
network: { latency: [1ms, 5ms], fifo: true }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
duration: 10s
liveness: 20s
workload: { mix: { increment: 1, read: 2 }, keys: 2, think: [5ms, 50ms], from: 1s }
faults:
  weights:
    {
      isolate-leader: 3,
      isolate-one: 3,
      halves: 2,
      one-way: 2,
      drop: 3,
      delay: 3,
      clog: 1,
      kill-leader: 3,
      kill-one: 3,
      power-loss-one: 3,
      pause-leader: 2,
      slow-disk: 1,
    }
  scheduled:
    - { id: gc-1, at: 3s, kind: pause, target: c1, for: 300ms, mayMiss: true }
    - { id: cut-2, at: 4s, kind: isolate, target: c2, for: 2s, mayMiss: true }
    - { id: dies-3, at: 6s, kind: kill, target: c3, for: 500ms, mayMiss: true }
