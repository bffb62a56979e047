# yaml-language-server: $schema=../scenario.schema.json
name: zk-revoke-predecessor
title: A revocation request goes to a waiter instead of the holder
claim: >
  The first client holds the lock and is paused. The third sends its revocation request to its
  predecessor, which is only waiting, so the request has no useful effect.
source: 'apache/curator, Revoker'
protocol: zookeeper
bug: asks-the-predecessor
topology: { servers: [z1, z2, z3, store], clients: 3 }
config: { revokeAfter: 500ms, hold: 100ms, holds: { c1: 3s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 6s
liveness: 10s
script:
  - { id: warm, at: 1s, client: c2, do: read, key: x }
  - { id: s1, at: 2000ms, client: c1, do: increment, key: x }
  - { id: s2, at: 2030ms, client: c2, do: increment, key: x }
  - { id: s3, at: 2060ms, client: c3, do: increment, key: x }
faults:
  - { id: gc, at: 2400ms, kind: pause, target: c1, for: 1s }
properties: { only-holders-are-asked: violated }
