# yaml-language-server: $schema=../scenario.schema.json
name: 2pc-coordinator-crash-in-window
title: '2PC blocking: the coordinator crashes after all votes, and participants wait until it restarts'
claim: >
  All resource managers are prepared, and none has the decision. No termination protocol helps,
  because a prepared participant may neither commit nor abort. The rows stay locked until the
  coordinator restarts, finds no decision in its log, and presumes abort.
source: 'Gray 1978'
protocol: commit
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 10s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
  - { id: behind, at: 500ms, client: c2, do: transfer, key: x, value: { to: y, amount: 1 } }
faults:
  - { id: crash, when: { message: Vote, on: sent, nth: 3 }, kind: power-loss, target: n1, for: 2s }
require:
  outcomes: { order: ok, behind: ok }
  events: [{ mark: prepared }]
  metrics: { in-doubt-max: { atLeast: 2s, atMost: 2220ms } }
