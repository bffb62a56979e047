# yaml-language-server: $schema=../scenario.schema.json
name: raft-leader-local-read-your-writes
title: 'Minimal violation of read-your-writes: Raft, the leader reads locally'
seed: '3'
protocol: raft
topology: { servers: 3, clients: [c4] }
config: { reads: leaderLocal }
network: { latency: 20ms }
disk: { sync: 1ms }
duration: 3.1s
liveness: none
script:
  - { id: op5, at: 200ms, client: c4, do: write, key: x, value: 3 }
  - { id: op39, at: 940ms, client: c4, do: write, key: x, value: 19 }
  - { id: op43, at: 1s, client: c4, do: write, key: x, value: 21 }
  - { id: op51, at: 1s, client: c4, do: read, key: x }
faults:
  - { id: f1, at: 300ms, kind: isolate, target: n1, for: 1.4s, mayMiss: true }
  - { id: f3, at: 1.07s, kind: isolate, target: n2, for: 1s, mayMiss: true }
  - { id: f5, at: 1.6s, kind: partition, for: 1.5s, mayMiss: true, groups: [[n3], [n1, n2]] }
  - { id: f6, at: 2s, kind: isolate, target: n2, for: 1.4s, mayMiss: true }
properties: { read-your-writes: violated, linearizable: violated }
