# yaml-language-server: $schema=../scenario.schema.json
name: zk-revoke
title: A revocable lock is released on request
claim: >
  The holder is stuck in a one-minute critical section. After half a second, the next contender
  writes a revocation marker into the holder's znode. The holder watches that znode and stops before
  it writes, so the contender gets the lock well before its own timeout.
source: 'apache/curator, Revocable and Revoker'
protocol: zookeeper
topology: { servers: [z1, z2, z3, store], clients: 3 }
config: { revokeAfter: 500ms, acquireTimeout: 2s, hold: 100ms, holds: { c1: 60s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 6s
liveness: 10s
script:
  - { id: warm, at: 1s, client: c2, do: read, key: x }
  - { id: s1, at: 2000ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2030ms, client: c2, do: increment, key: x }
  - { id: s3, at: 4000ms, client: c3, do: increment, key: x }
require:
  outcomes: { s1: fail, s2: { ok: 1 }, s3: { ok: 2 } }
  events:
    - { mark: asks, node: c2, times: 1 }
    - { mark: askedBack, node: c1, times: 1 }
