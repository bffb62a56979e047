# yaml-language-server: $schema=../scenario.schema.json
name: async-read-your-writes
title: 'Minimal violation of read-your-writes: primary with asynchronous replicas'
seed: '9'
protocol: replication
topology: { servers: 3, clients: [c4] }
duration: 2.239s
liveness: none
script:
  - { id: op108, at: 900ms, client: c4, do: write, key: y, value: 43 }
  - { id: op116, at: 2.2s, client: c4, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: n3, for: 1.2s, mayMiss: true }
  - { id: f3, at: 800ms, kind: partition, for: 600ms, mayMiss: true, groups: [[n2], [n1, n3]] }
  - { id: f5, at: 1.4s, kind: isolate, target: leader, for: 300ms, mayMiss: true }
properties: { read-your-writes: violated, acknowledged-kept: may-fail, linearizable: may-fail }
