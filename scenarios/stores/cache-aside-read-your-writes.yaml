# yaml-language-server: $schema=../scenario.schema.json
name: cache-aside-read-your-writes
title: 'Minimal violation of read-your-writes: cache-aside, invalidated after each write'
seed: '10'
protocol: tiers
topology: { servers: [shop, redis, db], clients: [c2, c3, c4] }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s } } } }
duration: 731ms
liveness: none
script:
  - { id: op26, at: 500ms, client: c4, do: write, key: y, value: 13 }
  - { id: op27, at: 500ms, client: c3, do: write, key: y, value: 14 }
  - { id: op30, at: 500ms, client: c3, do: write, key: y, value: 15 }
  - { id: op31, at: 580ms, client: c2, do: read, key: y }
  - { id: op32, at: 600ms, client: c4, do: write, key: x, value: 16 }
  - { id: op35, at: 600ms, client: c4, do: read, key: x }
  - { id: op36, at: 600ms, client: c2, do: read, key: x }
  - { id: op40, at: 700ms, client: c4, do: read, key: x }
properties: { read-your-writes: violated, linearizable: violated }
