# yaml-language-server: $schema=../scenario.schema.json
name: write-behind-read-your-writes
title: 'Minimal violation of read-your-writes: write-behind cache'
seed: '8'
protocol: tiers
topology: { servers: [shop, redis, db], clients: [c3] }
config:
  {
    tiers: { shop: { asks: { db: {} }, cache: { at: redis, onWrite: write-behind, lease: true } } },
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 371ms
liveness: none
script:
  - { id: op18, at: 200ms, client: c3, do: write, key: y, value: 10 }
  - { id: op22, at: 300ms, client: c3, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: redis, for: 100ms, mayMiss: true }
properties: { read-your-writes: violated, linearizable: violated }
