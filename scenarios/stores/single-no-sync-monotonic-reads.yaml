# yaml-language-server: $schema=../scenario.schema.json
name: single-no-sync-monotonic-reads
title: 'Minimal violation of monotonic-reads: one server without fsync'
seed: '2'
protocol: replication
topology: { servers: 1, clients: [c1, c4] }
config: { failover: none, flush: never }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1.631s
liveness: none
script:
  - { id: op22, at: 200ms, client: c4, do: write, key: x, value: 11 }
  - { id: op41, at: 300ms, client: c1, do: read, key: x }
  - { id: op43, at: 1.6s, client: c1, do: read, key: x }
faults:
  - { id: f3, at: 1.1s, kind: power-loss, target: n1, for: 0us, mayMiss: true }
properties: { monotonic-reads: violated, acknowledged-kept: may-fail, linearizable: may-fail }
