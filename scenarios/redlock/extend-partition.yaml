# yaml-language-server: $schema=../scenario.schema.json
name: extend-partition
title: A partitioned holder fails to extend its lock and stops in time
claim: >
  The holder extends its lock until it is partitioned from three nodes. The failed extension
  notifies it immediately, so it stops without writing. The other client acquires the lock once it
  expires.
source: 'Redis documentation, Distributed Locks with Redis, making the algorithm more reliable: extending the lock'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config:
  {
    extend: auto,
    onLoss: abort,
    holds: { c1: 40s },
    hold: 100ms,
    retryCount: -1,
    resourceTimeout: 2s,
  }
network: { latency: [1ms, 2ms] }
duration: 60s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 5s, client: c2, do: increment, key: x }
require:
  metrics: { overrun-max: { atMost: 0ms } }
  outcomes: { a: fail, b: ok }
  events: [{ mark: extension-failed, node: c1, times: 1 }]
faults:
  - { id: cut, at: 20s, kind: partition, groups: [[c1, r4, r5], [c2, r1, r2, r3]], for: 15s }
