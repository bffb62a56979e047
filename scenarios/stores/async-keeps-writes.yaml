# yaml-language-server: $schema=../scenario.schema.json
name: async-keeps-writes
title: 'Minimal violation of acknowledged-kept: primary with asynchronous replicas'
seed: '2'
protocol: replication
topology: { servers: 3, clients: [c3] }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1s
liveness: none
script:
  - { id: op72, at: 600ms, client: c3, do: write, key: x, value: 30 }
faults:
  - { id: f1, at: 400ms, kind: isolate, target: n1, for: 600ms, mayMiss: true }
properties: { acknowledged-kept: violated }
