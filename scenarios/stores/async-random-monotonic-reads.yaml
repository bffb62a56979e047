# yaml-language-server: $schema=../scenario.schema.json
name: async-random-monotonic-reads
title: 'Minimal violation of monotonic-reads: asynchronous; reads from any replica'
seed: '1'
protocol: replication
topology: { servers: 3, clients: [c1, c4] }
config: { shipEvery: 50ms, reads: random }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2.621s
liveness: none
script:
  - { id: op275, at: 2.2s, client: c1, do: read, key: x }
  - { id: op280, at: 2.3s, client: c1, do: read, key: y }
  - { id: op282, at: 2.3s, client: c4, do: write, key: x, value: 113 }
  - { id: op284, at: 2.3s, client: c1, do: read, key: y }
  - { id: op288, at: 2.3s, client: c1, do: write, key: y, value: 114 }
  - { id: op291, at: 2.4s, client: c1, do: read, key: y }
  - { id: op296, at: 2.4s, client: c1, do: read, key: y }
  - { id: op306, at: 2.5s, client: c1, do: read, key: y }
  - { id: op316, at: 2.5s, client: c1, do: read, key: y }
  - { id: op318, at: 2.598s, client: c4, do: write, key: y, value: 124 }
  - { id: op319, at: 2.6s, client: c1, do: read, key: y }
  - { id: op323, at: 2.6s, client: c1, do: read, key: y }
properties: { monotonic-reads: violated, linearizable: violated }
