# yaml-language-server: $schema=../scenario.schema.json
name: async-pinned-keeps-writes
title: 'Minimal violation of acknowledged-kept: asynchronous; each client reads from one replica'
seed: '1'
protocol: replication
topology: { servers: 3, clients: [c3] }
config: { shipEvery: 50ms, reads: pinned }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 4s
liveness: none
script:
  - { id: op97, at: 2.5s, client: c3, do: write, key: y, value: 41 }
faults:
  - { id: f7, at: 2.5s, kind: partition, groups: [[n1], [n2, n3]], for: 600ms, mayMiss: true }
properties: { acknowledged-kept: violated, linearizable: may-fail }
