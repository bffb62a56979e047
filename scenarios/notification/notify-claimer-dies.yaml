# yaml-language-server: $schema=../scenario.schema.json
name: notify-claimer-dies
title: A crashed notifier's claim is released when its lease expires
claim: >
  n1 claims the row and is killed before its call, so that attempt is counted and lost. After the
  lease expires, n2 makes the next attempt.
protocol: notification
topology: { servers: [a, db, n1, n2, b], clients: 2 }
config: { storage: shared, notifiers: 2, claimLease: 1s }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 6s
liveness: 30s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: order }
faults:
  - { id: late, at: 1ms, for: 400ms, kind: isolate, target: n2 }
  - { id: dies, when: { mark: claimed, where: { by: n1 } }, kind: kill, target: n1, for: 4s }
require:
  events:
    - { mark: claimed, where: { attempt: 1, by: n1 }, times: 1 }
    - { mark: claimed, where: { attempt: 2, by: n2 }, times: 1 }
  metrics: { calls: { atLeast: 1, atMost: 1 }, window-max: { atLeast: 1s, atMost: 1200ms } }
