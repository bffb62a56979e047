# yaml-language-server: $schema=../scenario.schema.json
name: cache-in-process-read-your-writes
title: 'Minimal violation of read-your-writes: an in-process cache in each of two services'
seed: '1'
protocol: tiers
topology: { servers: [shop1, shop2, db], clients: [c3, c4] }
config:
  { tiers: { shop: { servers: [shop1, shop2], asks: { db: {} }, cache: { at: shop, ttl: 1s } } } }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 351ms
liveness: none
script:
  - { id: op24, at: 200ms, client: c3, do: read, key: y }
  - { id: op25, at: 200ms, client: c4, do: read, key: x }
  - { id: op26, at: 300ms, client: c3, do: write, key: x, value: 10 }
  - { id: op30, at: 340ms, client: c3, do: read, key: x }
properties: { read-your-writes: violated, linearizable: violated }
