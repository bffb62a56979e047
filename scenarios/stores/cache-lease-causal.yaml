# yaml-language-server: $schema=../scenario.schema.json
name: cache-lease-causal
title: 'Minimal violation of weak-causal: cache-aside with leases'
seed: '82'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 3 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s, lease: true } } } }
duration: 923ms
liveness: none
script:
  - { id: op11, at: 100ms, client: c2, do: read, key: y }
  - { id: op16, at: 300ms, client: c1, do: write, key: y, value: 5 }
  - { id: op32, at: 700ms, client: c1, do: write, key: x, value: 12 }
  - { id: op38, at: 800ms, client: c3, do: read, key: x }
  - { id: op42, at: 900ms, client: c3, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: redis, for: 100ms, mayMiss: true }
properties: { weak-causal: violated, linearizable: violated }
