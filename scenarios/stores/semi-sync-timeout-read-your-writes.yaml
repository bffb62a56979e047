# yaml-language-server: $schema=../scenario.schema.json
name: semi-sync-timeout-read-your-writes
title: 'Minimal violation of read-your-writes: semi-synchronous; falls back to asynchronous after 200 ms'
seed: '6'
protocol: replication
topology: { servers: 3, clients: 1 }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 931ms
liveness: none
script:
  - { id: op39, at: 500ms, client: c1, do: write, key: x, value: 13 }
  - { id: op44, at: 600ms, client: c1, do: read, key: x }
faults:
  - { id: f1, at: 220ms, kind: partition, for: 700ms, mayMiss: true, groups: [[n1], [n2, n3]] }
properties: { read-your-writes: violated }
