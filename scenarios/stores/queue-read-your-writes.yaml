# yaml-language-server: $schema=../scenario.schema.json
name: queue-read-your-writes
title: 'Minimal violation of read-your-writes: writes through a queue; reads from the database'
seed: '13'
protocol: tiers
topology: { servers: [shop, queue, db], clients: 4 }
config: { tiers: { shop: { asks: { queue: {} } }, queue: { consumers: 1, asks: { db: {} } } } }
network: { latency: [1ms, 20ms] }
duration: 324ms
liveness: none
script:
  - { id: op0, at: 0us, client: c1, do: write, key: x, value: 1 }
  - { id: op1, at: 0us, client: c3, do: read, key: y }
  - { id: op2, at: 0us, client: c2, do: read, key: x }
  - { id: op3, at: 0us, client: c4, do: write, key: y, value: 2 }
  - { id: op4, at: 0us, client: c1, do: write, key: x, value: 3 }
  - { id: op5, at: 0us, client: c3, do: read, key: y }
  - { id: op6, at: 0us, client: c4, do: read, key: y }
  - { id: op7, at: 0us, client: c2, do: read, key: y }
  - { id: op8, at: 100ms, client: c1, do: write, key: x, value: 4 }
  - { id: op9, at: 150ms, client: c4, do: write, key: x, value: 5 }
  - { id: op10, at: 200ms, client: c2, do: write, key: y, value: 6 }
  - { id: op11, at: 200ms, client: c3, do: write, key: y, value: 7 }
  - { id: op12, at: 100ms, client: c1, do: read, key: x }
  - { id: op13, at: 200ms, client: c2, do: write, key: y, value: 8 }
  - { id: op14, at: 200ms, client: c4, do: write, key: x, value: 9 }
  - { id: op18, at: 270ms, client: c4, do: read, key: x }
properties: { read-your-writes: violated, linearizable: violated }
