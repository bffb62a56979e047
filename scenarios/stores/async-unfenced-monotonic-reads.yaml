# yaml-language-server: $schema=../scenario.schema.json
name: async-unfenced-monotonic-reads
title: 'Minimal violation of monotonic-reads: asynchronous; an isolated primary keeps serving'
seed: '2'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { fenced: false }
network: { latency: [1ms, 20ms] }
duration: 4s
workload: { mix: { read: 3, write: 2 }, keys: 2, think: [1ms, 20ms] }
faults:
  - { id: f1, at: 350ms, kind: isolate, target: n1, for: 1.2s, mayMiss: true }
  - { id: f2, at: 800ms, kind: partition, for: 300ms, mayMiss: true, groups: [[n3], [n1, n2]] }
  - { id: f6, at: 2.2s, kind: isolate, target: leader, for: 800ms, mayMiss: true }
  - { id: f8, at: 2.7s, kind: isolate, target: n1, for: 1.4s, mayMiss: true }
properties: { monotonic-reads: violated }
