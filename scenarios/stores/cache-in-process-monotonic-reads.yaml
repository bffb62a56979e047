# yaml-language-server: $schema=../scenario.schema.json
name: cache-in-process-monotonic-reads
title: 'Minimal violation of monotonic-reads: an in-process cache in each of two services'
seed: '1'
protocol: tiers
topology: { servers: [shop1, shop2, db], clients: 3 }
config:
  { tiers: { shop: { servers: [shop1, shop2], asks: { db: {} }, cache: { at: shop, ttl: 1s } } } }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 611ms
liveness: none
script:
  - { id: op9, at: 0us, client: c1, do: write, key: y, value: 5 }
  - { id: op11, at: 100ms, client: c2, do: write, key: x, value: 6 }
  - { id: op12, at: 100ms, client: c3, do: read, key: y }
  - { id: op41, at: 400ms, client: c2, do: write, key: y, value: 16 }
  - { id: op50, at: 500ms, client: c3, do: read, key: y }
  - { id: op54, at: 600ms, client: c3, do: read, key: y }
properties: { monotonic-reads: violated, linearizable: violated }
