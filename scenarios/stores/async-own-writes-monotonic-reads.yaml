# yaml-language-server: $schema=../scenario.schema.json
name: async-own-writes-monotonic-reads
title: 'Minimal violation of monotonic-reads: asynchronous; reads from the primary for 200 ms after a write'
seed: '8'
protocol: replication
topology: { servers: 3, clients: [c1, c2, c4] }
config: { shipEvery: 50ms, reads: pinned, primaryAfterWrite: 200ms }
duration: 1.33s
liveness: none
script:
  - { id: op122, at: 1s, client: c2, do: write, key: y, value: 56 }
  - { id: op130, at: 1.1s, client: c2, do: write, key: x, value: 60 }
  - { id: op133, at: 1.1s, client: c2, do: read, key: x }
  - { id: op137, at: 1.1s, client: c2, do: read, key: x }
  - { id: op138, at: 1.1s, client: c4, do: write, key: x, value: 62 }
  - { id: op141, at: 1.1s, client: c2, do: read, key: y }
  - { id: op143, at: 1.2s, client: c2, do: read, key: x }
  - { id: op147, at: 1.2s, client: c2, do: read, key: y }
  - { id: op151, at: 1.2s, client: c4, do: write, key: x, value: 67 }
  - { id: op152, at: 1.2s, client: c2, do: read, key: x }
  - { id: op155, at: 1.3s, client: c2, do: read, key: y }
  - { id: op156, at: 1.295s, client: c4, do: write, key: y, value: 70 }
  - { id: op161, at: 1.3s, client: c2, do: read, key: y }
properties: { monotonic-reads: violated, linearizable: violated }
