# yaml-language-server: $schema=../scenario.schema.json
name: async-pinned-monotonic-reads
title: 'Minimal violation of monotonic-reads: asynchronous; each client reads from one replica'
seed: '10'
protocol: replication
topology: { servers: 3, clients: [c2, c3, c4] }
config: { shipEvery: 50ms, reads: pinned }
network: { latency: [1ms, 20ms] }
duration: 1s
workload: { mix: { read: 3, write: 2 }, keys: 1, think: [1ms, 20ms], operations: 32 }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: leader, for: 1s, mayMiss: true }
  - { id: f4, at: 890ms, kind: partition, for: 100ms, mayMiss: true, groups: [[n2], [n1, n3]] }
properties: { monotonic-reads: violated, acknowledged-kept: may-fail }
