# yaml-language-server: $schema=../scenario.schema.json
name: regions-gossip-monotonic-reads
title: 'Minimal violation of monotonic-reads: three regions with full-state gossip'
seed: '1'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { writes: regions, spread: gossip }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2.821s
liveness: none
script:
  - { id: op213, at: 2.4s, client: c1, do: write, key: y, value: 89 }
  - { id: op216, at: 2.41s, client: c4, do: read, key: y }
  - { id: op220, at: 2.6s, client: c4, do: read, key: y }
faults:
  - { id: f9, at: 2.44s, kind: power-loss, target: n1, for: 500ms, mayMiss: true }
properties: { monotonic-reads: violated }
