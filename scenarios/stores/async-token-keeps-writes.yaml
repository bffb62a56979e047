# yaml-language-server: $schema=../scenario.schema.json
name: async-token-keeps-writes
title: 'Minimal violation of acknowledged-kept: asynchronous; reads carry a session token'
seed: '1'
protocol: replication
topology: { servers: 3, clients: [c2] }
config: { shipEvery: 50ms, reads: session }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 4s
liveness: none
script:
  - { id: op96, at: 2.5s, client: c2, do: write, key: x, value: 40 }
faults:
  - { id: f7, at: 2.5s, kind: partition, groups: [[n1], [n2, n3]], for: 600ms, mayMiss: true }
properties: { acknowledged-kept: violated, linearizable: may-fail }
