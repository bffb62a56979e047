# yaml-language-server: $schema=../scenario.schema.json
name: raft-leader-local-linearizable
title: 'Minimal violation of linearizable: Raft, the leader reads locally'
seed: '3'
protocol: raft
topology: { servers: 3, clients: 2 }
config: { reads: leaderLocal }
duration: 1.017s
liveness: none
script:
  - { id: op14, at: 300ms, client: c2, do: read, key: x }
  - { id: op15, at: 400ms, client: c1, do: write, key: x, value: 8 }
  - { id: op44, at: 1s, client: c2, do: read, key: x }
faults:
  - { id: f1, at: 400ms, kind: isolate, target: leader, for: 600ms, mayMiss: true }
  - { id: f2, at: 800ms, kind: isolate, target: n1, for: 300ms, mayMiss: true }
properties: { linearizable: violated }
