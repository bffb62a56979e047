# yaml-language-server: $schema=../scenario.schema.json
name: single-no-sync-keeps-writes
title: 'Minimal violation of acknowledged-kept: one server without fsync'
seed: '1'
protocol: replication
topology: { servers: 1, clients: [c2] }
config: { failover: none, flush: never }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 300ms
liveness: none
script:
  - { id: op16, at: 100ms, client: c2, do: write, key: x, value: 8 }
faults:
  - { id: f1, at: 200ms, kind: power-loss, target: n1, for: 0us, mayMiss: true }
properties: { acknowledged-kept: violated }
