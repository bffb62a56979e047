# yaml-language-server: $schema=../scenario.schema.json
name: semi-sync-timeout-monotonic-reads
title: 'Minimal violation of monotonic-reads: semi-synchronous; falls back to asynchronous after 200 ms'
seed: '6'
protocol: replication
topology: { servers: 3, clients: [c1, c2, c4] }
config:
  { acknowledge: 2, primaryShows: acknowledged, acknowledgeWithin: 200ms, afterThat: asynchronous }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 871ms
liveness: none
script:
  - { id: op7, at: 100ms, client: c4, do: write, key: x, value: 3 }
  - { id: op16, at: 200ms, client: c2, do: write, key: x, value: 7 }
  - { id: op19, at: 200ms, client: c1, do: read, key: x }
  - { id: op31, at: 500ms, client: c1, do: read, key: x }
  - { id: op44, at: 600ms, client: c1, do: read, key: x }
faults:
  - { id: f1, at: 200ms, kind: partition, groups: [[n1], [n2, n3]], for: 700ms, mayMiss: true }
properties: { monotonic-reads: violated, linearizable: violated, acknowledged-kept: may-fail }
