# yaml-language-server: $schema=../scenario.schema.json
name: raft-leader-local-monotonic-reads
title: 'Minimal violation of monotonic-reads: Raft, the leader reads locally'
seed: '1'
protocol: raft
topology: { servers: 3, clients: [c1, c3, c4] }
config: { reads: leaderLocal }
duration: 3.749s
liveness: none
script:
  - { id: op1, at: 10ms, client: c4, do: write, key: x, value: 1 }
  - { id: op3, at: 0us, client: c1, do: read, key: x }
  - { id: op6, at: 400ms, client: c1, do: write, key: x, value: 3 }
  - { id: op7, at: 700ms, client: c3, do: write, key: y, value: 4 }
  - { id: op10, at: 2s, client: c4, do: read, key: y }
  - { id: op15, at: 2.21s, client: c4, do: read, key: y }
faults:
  - { id: f1, at: 200ms, kind: power-loss, target: [n2, n3], for: 300ms, mayMiss: true }
  - { id: f3, at: 800ms, kind: kill, target: leader, for: 900ms, mayMiss: true }
  - { id: f5, at: 1.24s, kind: kill, target: leader, for: 300ms, mayMiss: true }
  - { id: f7, at: 1.7s, kind: power-loss, target: n3, for: 900ms, mayMiss: true }
  - { id: f8, at: 2.2s, kind: kill, target: leader, for: 800ms, mayMiss: true }
  - { id: f9, at: 2.4s, kind: power-loss, target: n1, for: 1s, mayMiss: true }
  - { id: f11, at: 2.8s, kind: kill, target: n3, for: 300ms, mayMiss: true }
  - { id: f13, at: 3.3s, kind: power-loss, target: [n2, n3], for: 200ms, mayMiss: true }
properties: { monotonic-reads: violated, linearizable: violated }
