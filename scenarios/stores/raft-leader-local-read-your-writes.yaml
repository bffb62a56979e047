# yaml-language-server: $schema=../scenario.schema.json
name: raft-leader-local-read-your-writes
title: 'Minimal violation of read-your-writes: Raft, the leader reads locally'
seed: '1'
protocol: raft
topology: { servers: 3, clients: 3 }
config: { reads: leaderLocal }
network: { latency: [1ms, 20ms] }
duration: 3.155s
liveness: none
script:
  - { id: op5, at: 200ms, client: c2, do: write, key: x, value: 2 }
  - { id: op6, at: 400ms, client: c1, do: write, key: x, value: 3 }
  - { id: op7, at: 600ms, client: c3, do: write, key: y, value: 4 }
  - { id: op13, at: 2.15s, client: c3, do: read, key: y }
faults:
  - { id: f2, at: 600ms, kind: power-loss, target: [n2, n3], for: 100ms, mayMiss: true }
  - { id: f3, at: 800ms, kind: kill, target: leader, for: 200ms, mayMiss: true }
  - { id: f7, at: 1.7s, kind: power-loss, target: n3, for: 900ms, mayMiss: true }
  - { id: f8, at: 2.2s, kind: kill, target: leader, for: 400ms, mayMiss: true }
  - { id: f9, at: 2.43s, kind: power-loss, target: n1, for: 510ms, mayMiss: true }
  - { id: f11, at: 2.8s, kind: kill, target: n3, for: 200ms, mayMiss: true }
properties: { read-your-writes: violated, linearizable: violated }
