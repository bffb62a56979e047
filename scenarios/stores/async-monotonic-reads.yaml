# yaml-language-server: $schema=../scenario.schema.json
name: async-monotonic-reads
title: 'Minimal violation of monotonic-reads: primary with asynchronous replicas'
seed: '2'
protocol: replication
topology: { servers: 3, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1.201s
liveness: none
script:
  - { id: op65, at: 500ms, client: c2, do: write, key: y, value: 27 }
  - { id: op67, at: 600ms, client: c1, do: read, key: y }
  - { id: op77, at: 700ms, client: c1, do: read, key: y }
faults:
  - { id: f1, at: 350ms, kind: isolate, target: n1, for: 1.2s, mayMiss: true }
properties: { monotonic-reads: violated, acknowledged-kept: may-fail, linearizable: may-fail }
