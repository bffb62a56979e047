# yaml-language-server: $schema=../scenario.schema.json
name: regions-sequential
title: 'Minimal violation of sequential: three regions, last writer wins'
seed: '2'
protocol: replication
topology: { servers: 3, clients: 4 }
config: { writes: regions }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 1.931s
liveness: none
script:
  - { id: op227, at: 1.8s, client: c2, do: write, key: y, value: 81 }
  - { id: op229, at: 1.8s, client: c1, do: write, key: x, value: 82 }
  - { id: op240, at: 1.9s, client: c4, do: read, key: x }
  - { id: op242, at: 1.9s, client: c2, do: read, key: x }
  - { id: op243, at: 1.9s, client: c4, do: read, key: y }
faults:
  - { id: f5, at: 1.8s, kind: isolate, target: n1, for: 200ms, mayMiss: true }
properties: { sequential: violated }
