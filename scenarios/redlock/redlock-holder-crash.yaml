# yaml-language-server: $schema=../scenario.schema.json
name: redlock-holder-crash
title: A holder dies, and its lock is free when its lease is over
claim: >
  Nobody can tell a dead holder from a slow one before the time to live; then the keys are gone by themselves, and the
  next contender has the lock within one retry.
source: 'Redis documentation, Distributed Locks with Redis, liveness arguments'
protocol: redlock
topology: { servers: [r1, r2, r3, r4, r5, store], clients: 2 }
config: { ttl: 5s, holds: { c1: 3s }, hold: 100ms, retryCount: -1 }
network: { latency: [1ms, 2ms] }
duration: 12s
script:
  - { id: a, at: 10ms, client: c1, do: increment, key: x }
  - { id: b, at: 200ms, client: c2, do: increment, key: x }
# From the parameters: ttl + active expiry; active expiry.
require: { metrics: { orphan-life-max: { atMost: 5100ms }, late-expiry-max: { atMost: 100ms } } }
faults:
  - { id: dies, when: { mark: acquired, node: c1 }, after: 300ms, kind: kill, target: c1 }
