# yaml-language-server: $schema=../scenario.schema.json
name: 3pc-coordinator-crash
title: '3PC is non-blocking: the coordinator crashes after all votes, and the participants abort'
claim: >
  This crash blocks two-phase commit. Here all participants are uncertain and none is pre-committed,
  so none can have committed. The first surviving participant aborts for all, although the
  coordinator is down for four seconds.
source: 'Skeen 1981'
protocol: three-phase
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 5s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: blocked, at: 300ms, client: c2, do: read, key: stock }
faults:
  - { id: crash, when: { message: Vote, on: sent, nth: 3 }, kind: power-loss, target: n1, for: 4s }
require:
  metrics: { in-doubt-max: { atLeast: 800ms, atMost: 900ms }, blocked-max: { atMost: 700ms } }
