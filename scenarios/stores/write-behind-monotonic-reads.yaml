# yaml-language-server: $schema=../scenario.schema.json
name: write-behind-monotonic-reads
title: 'Minimal violation of monotonic-reads: write-behind cache'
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
  - { id: op10, at: 100ms, client: c3, do: write, key: y, value: 7 }
  - { id: op14, at: 100ms, client: c3, do: read, key: y }
  - { id: op22, at: 300ms, client: c3, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: redis, for: 100ms, mayMiss: true }
properties: { monotonic-reads: violated, linearizable: violated }
