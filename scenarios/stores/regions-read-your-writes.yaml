# yaml-language-server: $schema=../scenario.schema.json
name: regions-read-your-writes
title: 'Minimal violation of read-your-writes: three regions, last writer wins'
seed: '3'
protocol: replication
topology: { servers: 3, clients: 3 }
config: { writes: regions }
duration: 3.543s
liveness: none
script:
  - { id: op128, at: 1.1s, client: c2, do: write, key: y, value: 53 }
  - { id: op133, at: 1.2s, client: c2, do: write, key: x, value: 57 }
  - { id: op137, at: 1.2s, client: c2, do: write, key: x, value: 59 }
  - { id: op142, at: 1.2s, client: c2, do: write, key: y, value: 63 }
  - { id: op149, at: 1.2s, client: c2, do: read, key: x }
  - { id: op151, at: 1.28s, client: c3, do: write, key: y, value: 65 }
  - { id: op153, at: 1.3s, client: c2, do: write, key: x, value: 67 }
  - { id: op158, at: 1.3s, client: c2, do: read, key: y }
  - { id: op161, at: 1.3s, client: c2, do: write, key: x, value: 72 }
  - { id: op164, at: 1.3s, client: c2, do: write, key: x, value: 74 }
  - { id: op167, at: 1.4s, client: c2, do: read, key: y }
  - { id: op168, at: 1.4s, client: c3, do: write, key: y, value: 77 }
  - { id: op169, at: 1.4s, client: c2, do: read, key: y }
  - { id: op212, at: 1.9s, client: c2, do: write, key: x, value: 95 }
  - { id: op219, at: 2.1s, client: c2, do: read, key: y }
  - { id: op221, at: 3.2s, client: c2, do: read, key: x }
  - { id: op225, at: 3.3s, client: c2, do: write, key: x, value: 99 }
  - { id: op226, at: 3.4s, client: c2, do: write, key: y, value: 100 }
  - { id: op227, at: 3.5s, client: c2, do: write, key: x, value: 101 }
  - { id: op228, at: 3.5s, client: c2, do: write, key: y, value: 102 }
  - { id: op229, at: 3.5s, client: c2, do: write, key: x, value: 103 }
  - { id: op230, at: 3.5s, client: c2, do: read, key: x }
faults:
  - { id: f6, at: 2.2s, kind: kill, target: n2, for: 0us, mayMiss: true }
properties: { read-your-writes: violated }
