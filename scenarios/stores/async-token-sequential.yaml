# yaml-language-server: $schema=../scenario.schema.json
name: async-token-sequential
title: 'Minimal violation of sequential: asynchronous; reads carry a session token'
seed: '88'
protocol: replication
topology: { servers: 3, clients: [c1, c2, c4] }
config: { shipEvery: 50ms, reads: session }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2.321s
liveness: none
script:
  - { id: op16, at: 160ms, client: c4, do: write, key: y, value: 3 }
  - { id: op17, at: 200ms, client: c1, do: read, key: y }
  - { id: op26, at: 1.7s, client: c1, do: read, key: x }
  - { id: op31, at: 2.2s, client: c2, do: write, key: x, value: 10 }
  - { id: op32, at: 2.3s, client: c2, do: read, key: y }
faults:
  - { id: f1, at: 200ms, kind: kill, target: leader, for: 900ms, mayMiss: true }
  - { id: f4, at: 1s, kind: power-loss, target: [n1, n3], for: 0us, mayMiss: true }
properties: { sequential: violated, acknowledged-kept: may-fail }
