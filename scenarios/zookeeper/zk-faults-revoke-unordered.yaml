# yaml-language-server: $schema=../scenario.schema.json
name: zk-faults-revoke-unordered
title: Revocation and downgrades on links that reorder and duplicate messages
claim: >
  The faults of zk-faults-unordered, for a revocable read-write lock with downgrades. The guarantees
  of zk-faults-revoke hold. A client requests only one retransmission at a time, so a burst of
  losses causes no message storm.
source: 'apache/curator, Revocable and Revoker'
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
    revokeAfter: 30ms,
    checkBelief: false,
    hold: [1ms, 60ms],
  }
network: { latency: [1ms, 5ms] }
disk: { sync: [500us, 3ms], unsynced: prefix, torn: 30% }
duration: 10s
liveness: 20s
workload: { mix: { increment: 1, read: 2 }, keys: 2, think: [5ms, 50ms], from: 1s }
faults:
  weights:
    {
      isolate-leader: 2,
      isolate-one: 1,
      halves: 1,
      bridge: 1,
      one-way: 1,
      flapping: 1,
      drop: 2,
      delay: 2,
      duplicate: 3,
      reorder: 3,
      clog: 1,
      kill-leader: 2,
      kill-one: 1,
      kill-minority: 1,
      power-loss-one: 2,
      power-loss-majority: 1,
      pause-leader: 2,
      pause-one: 1,
      slow-disk: 1,
      stalled-disk: 1,
      clock-drift: 1,
      clock-step: 1,
      isolate-client: 1,
      one-way-clients: 2,
      drop-clients: 2,
      delay-clients: 2,
      duplicate-clients: 3,
      reorder-clients: 3,
      clog-client: 1,
      kill-client: 1,
      pause-client: 1,
      clock-drift-client: 1,
      clock-step-client: 1,
    }
  scheduled:
    - { id: gc-1, at: 3s, kind: pause, target: c1, for: 300ms, mayMiss: true }
    - { id: cut-2, at: 4s, kind: isolate, target: c2, for: 2s, mayMiss: true }
    - { id: dies-3, at: 6s, kind: kill, target: c3, for: 500ms, mayMiss: true }
assumes: [pauses are shorter than leases, messages arrive in time]
