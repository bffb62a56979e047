# yaml-language-server: $schema=../scenario.schema.json
name: notify-paused-before-call
title: 'A notifier sleeps between its claim and its call: it asks its clock, and does not call'
claim: >
  n1 gets the row and stands still before it can call. When it wakes its claim is another's, and its own clock tells it so,
  counted from its question and less than the lease by as much as clocks may be wrong.
source: 'Kleppmann 2016, How to do distributed locking'
protocol: notification
topology: { servers: [a, db, n1, n2, b], clients: 2 }
config: { storage: shared, notifiers: 2, claimLease: 500ms }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 6s
liveness: 30s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: order }
faults:
  - { id: late, at: 1ms, for: 400ms, kind: isolate, target: n2 }
  - { id: sleeps, when: { mark: claimed, where: { by: n1 } }, kind: pause, target: n1, for: 2s }
require:
  events: [{ mark: claimed, times: 2 }, { message: Call, from: n1, times: 0 }]
  metrics: { calls: { atLeast: 1, atMost: 1 }, window-max: { atMost: 1s } }
