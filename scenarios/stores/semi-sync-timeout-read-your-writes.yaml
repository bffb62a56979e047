# yaml-language-server: $schema=../scenario.schema.json
name: semi-sync-timeout-read-your-writes
title: 'Minimal violation of read-your-writes: semi-synchronous; falls back to asynchronous after 200 ms'
seed: '6'
protocol: replication
topology: { servers: 3, clients: 1 }
config:
  { acknowledge: 2, primaryShows: acknowledged, acknowledgeWithin: 200ms, afterThat: asynchronous }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 891ms
liveness: none
script:
  - { id: op39, at: 500ms, client: c1, do: write, key: x, value: 13 }
  - { id: op44, at: 600ms, client: c1, do: read, key: x }
faults:
  - { id: f1, at: 300ms, kind: partition, groups: [[n1], [n2, n3]], for: 700ms, mayMiss: true }
properties: { read-your-writes: violated, linearizable: violated, acknowledged-kept: may-fail }
