# yaml-language-server: $schema=../scenario.schema.json
name: cache-lease-pram
title: 'Minimal violation of pram: cache-aside with leases'
seed: '82'
protocol: tiers
topology: { servers: [shop, redis, db], clients: [c1, c3] }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s, lease: true } } } }
duration: 1.027s
liveness: none
script:
  - { id: op13, at: 200ms, client: c1, do: read, key: y }
  - { id: op17, at: 300ms, client: c3, do: write, key: y, value: 6 }
  - { id: op42, at: 1s, client: c3, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: redis, for: 100ms, mayMiss: true }
properties: { pram: violated, linearizable: violated }
