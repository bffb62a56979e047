# yaml-language-server: $schema=../scenario.schema.json
name: abd-no-sync-read-your-writes
title: 'Minimal violation of read-your-writes: ABD without fsync'
seed: '1'
protocol: replication
topology: { servers: [n2], clients: 1 }
config: { flush: never }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 4s
script:
  - { id: op72, at: 2.1s, client: c1, do: write, key: x, value: 27 }
faults:
  - { id: f14, at: 3.7s, kind: power-loss, target: [n2], for: 0us, mayMiss: true }
properties: { read-your-writes: violated, linearizable: violated }
