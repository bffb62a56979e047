# yaml-language-server: $schema=../scenario.schema.json
name: semi-sync-after-commit-pram
title: 'Minimal violation of pram: semi-synchronous; visible before a replica acknowledges'
seed: '79'
protocol: replication
topology: { servers: 3, clients: [c1, c2, c4] }
config: { acknowledge: 2 }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 2s
script:
  - { id: op0, at: 0us, client: c2, do: write, key: x, value: 1 }
  - { id: op2, at: 0us, client: c1, do: write, key: y, value: 2 }
  - { id: op19, at: 200ms, client: c1, do: write, key: y, value: 10 }
  - { id: op22, at: 200ms, client: c1, do: write, key: x, value: 12 }
  - { id: op57, at: 700ms, client: c4, do: read, key: x }
  - { id: op58, at: 700ms, client: c2, do: read, key: y }
  - { id: op59, at: 1.8s, client: c2, do: write, key: y, value: 21 }
  - { id: op61, at: 1.8s, client: c4, do: read, key: y }
faults:
  - { id: f1, at: 300ms, kind: power-loss, target: [n2, n3], for: 100ms, mayMiss: true }
  - { id: f3, at: 650ms, kind: kill, target: leader, for: 0us, mayMiss: true }
  - { id: f7, at: 1.7s, kind: power-loss, target: n1, for: 200ms, mayMiss: true }
  - { id: f8, at: 1.7s, kind: power-loss, target: n3, for: 200ms, mayMiss: true }
  - { id: f9, at: 1.9s, kind: kill, target: leader, for: 0us, mayMiss: true }
properties: { pram: violated, linearizable: may-fail }
