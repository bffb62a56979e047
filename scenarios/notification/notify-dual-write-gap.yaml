# yaml-language-server: $schema=../scenario.schema.json
name: notify-dual-write-gap
title: 'Dual write: the sender crashes between its commit and its message'
claim: >
  A commits and then sends a message, and crashes in between. B is never notified and no alert is
  raised. An outbox row in the same local transaction closes this gap.
tags: [best-effort, dual-write]
protocol: notification
topology: { servers: [a, notifier, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { publish: afterCommit }
duration: 6s
liveness: 30s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: order }
faults:
  - { id: crash, when: { message: Change, on: delivered }, kind: kill, target: a, for: 500ms }
require:
  outcomes:
    paid: { ok: 1 }
  events:
    - { message: Change, on: delivered, times: 2, print: each }
    - { message: Publish, times: 0 }
    - { mark: applied, times: 0 }
  metrics:
    never-notified: { atLeast: 1, atMost: 1 }
    alarms: { atMost: 0 }
    calls: { atMost: 0 }
properties: { converges: violated }
