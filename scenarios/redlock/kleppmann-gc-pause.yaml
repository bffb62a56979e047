# yaml-language-server: $schema=../scenario.schema.json
name: kleppmann-gc-pause
title: A holder sleeps through its lease and writes when it wakes up
claim: >
  The holder is paused for longer than the time to live. The nodes give the lock to another, which reads and
  writes; the first wakes up, still believes, and writes over it. The nodes did what they promised: grant
  exclusion holds, belief and effect do not.
source: 'Kleppmann 2016, How to do distributed locking'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { fence: none, check: none, hold: 100ms, retryCount: -1 }
network: { latency: [1ms, 2ms] }
duration: 20s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 200ms, client: c2, do: increment, key: x }
# From the parameters: pause - ttl + what had passed of it.
require: { metrics: { overrun-max: { atLeast: 5s, atMost: 5200ms } } }
faults:
  - { id: gc, when: { mark: acquired, node: c1 }, after: 50ms, kind: pause, target: c1, for: 15s }
properties:
  mutual-exclusion-belief: violated
  belief-within-grant: violated
  mutual-exclusion-effect: violated
  no-lost-update: violated
  linearizable: violated
