# yaml-language-server: $schema=../scenario.schema.json
name: cache-set-read-your-writes
title: 'Minimal violation of read-your-writes: cache updated after each write'
seed: '21'
protocol: tiers
topology: { servers: [shop, redis, db], clients: 3 }
config: { tiers: { shop: { asks: { db: {} }, cache: { at: redis, ttl: 1s, onWrite: set-after } } } }
duration: 126ms
liveness: none
script:
  - { id: op1, at: 0us, client: c1, do: read, key: y }
  - { id: op2, at: 0us, client: c2, do: read, key: x }
  - { id: op3, at: 10ms, client: c3, do: write, key: y, value: 1 }
  - { id: op7, at: 100ms, client: c3, do: read, key: y }
properties: { read-your-writes: violated, linearizable: violated }
