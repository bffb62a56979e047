# yaml-language-server: $schema=../scenario.schema.json
name: async-own-writes-causal
title: 'Minimal violation of weak-causal: asynchronous; reads from the primary for 200 ms after a write'
seed: '15'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { shipEvery: 50ms, reads: pinned, primaryAfterWrite: 200ms }
network: { latency: [1ms, 20ms] }
duration: 770ms
liveness: none
script:
  - { id: op1, at: 100ms, client: c3, do: read, key: x }
  - { id: op5, at: 100ms, client: c3, do: write, key: y, value: 3 }
  - { id: op16, at: 200ms, client: c2, do: write, key: x, value: 8 }
  - { id: op56, at: 520ms, client: c3, do: write, key: y, value: 26 }
  - { id: op63, at: 500ms, client: c4, do: write, key: x, value: 29 }
  - { id: op65, at: 600ms, client: c2, do: write, key: y, value: 30 }
  - { id: op69, at: 600ms, client: c2, do: write, key: x, value: 32 }
  - { id: op73, at: 700ms, client: c4, do: read, key: x }
  - { id: op77, at: 700ms, client: c4, do: write, key: y, value: 34 }
  - { id: op78, at: 720ms, client: c3, do: read, key: y }
  - { id: op84, at: 760ms, client: c3, do: read, key: y }
properties: { weak-causal: violated, linearizable: violated }
