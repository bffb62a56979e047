# yaml-language-server: $schema=../scenario.schema.json
name: write-all-monotonic-reads
title: 'Minimal violation of monotonic-reads: writes to all replicas; reads from any'
seed: '14'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { acknowledge: all, reads: random }
network: { latency: [1ms, 20ms] }
duration: 875ms
liveness: none
script:
  - { id: op0, at: 0us, client: c2, do: read, key: y }
  - { id: op4, at: 0us, client: c2, do: read, key: x }
  - { id: op7, at: 91ms, client: c1, do: write, key: y, value: 2 }
  - { id: op8, at: 0us, client: c2, do: read, key: y }
  - { id: op10, at: 120ms, client: c3, do: write, key: x, value: 4 }
  - { id: op14, at: 200ms, client: c2, do: read, key: y }
  - { id: op23, at: 300ms, client: c4, do: write, key: y, value: 9 }
  - { id: op33, at: 400ms, client: c2, do: read, key: x }
  - { id: op38, at: 400ms, client: c2, do: read, key: y }
  - { id: op41, at: 500ms, client: c2, do: read, key: x }
  - { id: op43, at: 600ms, client: c1, do: write, key: x, value: 19 }
  - { id: op45, at: 500ms, client: c2, do: write, key: y, value: 21 }
  - { id: op50, at: 600ms, client: c2, do: read, key: x }
  - { id: op51, at: 600ms, client: c4, do: write, key: x, value: 22 }
  - { id: op55, at: 700ms, client: c2, do: read, key: x }
  - { id: op59, at: 700ms, client: c2, do: write, key: y, value: 24 }
  - { id: op62, at: 740ms, client: c3, do: write, key: x, value: 26 }
  - { id: op63, at: 700ms, client: c2, do: read, key: x }
  - { id: op65, at: 800ms, client: c1, do: write, key: x, value: 27 }
  - { id: op66, at: 800ms, client: c4, do: write, key: x, value: 28 }
  - { id: op68, at: 800ms, client: c2, do: read, key: x }
  - { id: op69, at: 800ms, client: c2, do: read, key: x }
properties: { monotonic-reads: violated }
