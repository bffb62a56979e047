# yaml-language-server: $schema=../scenario.schema.json
name: async-random-keeps-writes
title: 'Minimal violation of acknowledged-kept: asynchronous; reads from any replica'
seed: '2'
protocol: replication
topology: { servers: 3, clients: [c4] }
config: { shipEvery: 50ms, reads: random }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 4s
liveness: none
script:
  - { id: op120, at: 2.9s, client: c4, do: write, key: x, value: 47 }
faults:
  - { id: f8, at: 2.8s, kind: isolate, target: n1, for: 700ms, mayMiss: true }
properties: { acknowledged-kept: violated, linearizable: may-fail }
