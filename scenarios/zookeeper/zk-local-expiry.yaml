# yaml-language-server: $schema=../scenario.schema.json
name: zk-local-expiry
title: The leader expires a session without a transaction
claim: >
  The leader deletes the session's znode only from its own tree, so the replicas diverge.
protocol: zookeeper
bug: local-expiry
topology: { servers: [z1, z2, z3, store], clients: 2 }
config: { tick: 500ms, sessionTimeout: 2s, holds: { c1: 1s } }
network: { latency: [1ms, 2ms], fifo: true }
duration: 10s
liveness: 10s
script:
  - { id: warm, at: 1s, client: c2, do: increment, key: x }
  - { id: s1, at: 2s, client: c1, do: increment, key: x }
  - { id: s2, at: 2500ms, client: c2, do: increment, key: x }
faults:
  - { id: dies, at: 2600ms, kind: kill, target: c1 }
properties: { deterministic-apply: violated, liveness: violated }
