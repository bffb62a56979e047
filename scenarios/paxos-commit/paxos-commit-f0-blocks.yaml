# yaml-language-server: $schema=../scenario.schema.json
name: paxos-commit-f0-blocks
title: 'F = 0: one member, and the leader away means everyone in doubt, as in two-phase commit'
claim: >
  With one acceptor Paxos Commit is two-phase commit: the same messages, and the same doubt for as long as the only member
  is away.
source: 'Gray & Lamport 2006, §5: two-phase commit is the case F = 0'
protocol: paxos-commit
topology: { servers: [tm, rm1, rm2, rm3], clients: 2 }
config: { faults: 0 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - { id: crash, when: { message: Vote, on: sent, nth: 3 }, kind: power-loss, target: tm, for: 2s }
require:
  metrics: { in-doubt-max: { atLeast: 2s, atMost: 2300ms } }
