# yaml-language-server: $schema=../scenario.schema.json
name: paxos-commit-coordinator-crash
title: 'The leader dies when all have voted: another member finds the votes and commits'
claim: >
  The moment that blocks two-phase commit (2pc-coordinator-crash-in-window, in doubt for two seconds). Here another member
  is asked after 200 ms, takes over after 50 more, and needs two rounds of messages: nobody is in doubt for half a second,
  however long the leader stays away.
source: 'Gray & Lamport 2006, §4'
protocol: paxos-commit
topology: { servers: [tm1, tm2, tm3, rm1, rm2, rm3], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: blocked, at: 200ms, client: c2, do: read, key: stock }
faults:
  - { id: crash, when: { message: Vote, on: sent, nth: 6 }, kind: power-loss, target: tm1, for: 2s }
require:
  events: [{ mark: takeover, node: tm2 }]
  metrics: { in-doubt-max: { atLeast: 250ms, atMost: 300ms }, blocked-max: { atMost: 250ms } }
