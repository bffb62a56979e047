# yaml-language-server: $schema=../scenario.schema.json
name: write-all-causal
title: 'Minimal violation of weak-causal: writes to all replicas; reads from any'
seed: '13'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { acknowledge: all, primaryShows: acknowledged, reads: random }
network: { latency: [1ms, 20ms] }
duration: 427ms
liveness: none
script:
  - { id: op2, at: 0us, client: c2, do: read, key: x }
  - { id: op3, at: 0us, client: c4, do: write, key: y, value: 2 }
  - { id: op5, at: 0us, client: c2, do: read, key: y }
  - { id: op6, at: 100ms, client: c3, do: write, key: y, value: 3 }
  - { id: op7, at: 100ms, client: c2, do: write, key: y, value: 4 }
  - { id: op10, at: 200ms, client: c4, do: write, key: x, value: 6 }
  - { id: op13, at: 200ms, client: c3, do: write, key: y, value: 8 }
  - { id: op14, at: 200ms, client: c4, do: write, key: x, value: 9 }
  - { id: op18, at: 300ms, client: c2, do: write, key: y, value: 11 }
  - { id: op20, at: 370ms, client: c4, do: write, key: x, value: 12 }
  - { id: op23, at: 380ms, client: c2, do: read, key: x }
  - { id: op24, at: 400ms, client: c2, do: read, key: x }
properties: { weak-causal: violated }
