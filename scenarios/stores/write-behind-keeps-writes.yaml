# yaml-language-server: $schema=../scenario.schema.json
name: write-behind-keeps-writes
title: 'Minimal violation of promises-kept: write-behind cache'
seed: '1'
protocol: tiers
topology: { servers: [shop, redis, db], clients: [c2] }
config:
  {
    tiers: { shop: { asks: { db: {} }, cache: { at: redis, onWrite: write-behind, lease: true } } },
  }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1s
script:
  - { id: op12, at: 100ms, client: c2, do: write, key: x, value: 5 }
faults:
  - { id: f1, at: 200ms, kind: power-loss, target: [redis, db], for: 0us, mayMiss: true }
properties: { promises-kept: violated, linearizable: violated }
