# yaml-language-server: $schema=../scenario.schema.json
name: notify-away-for-ever
title: 'B never answers: ten calls in three hours, then a record and one alarm'
claim: >
  The whole schedule of WeChat Pay is used up. Nothing more is called, and a person is told; that is the end which best
  effort promises.
source: 'WeChat Pay, notification of payment'
protocol: notification
topology: { servers: [a, notifier, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config:
  schedule: [0s, 15s, 15s, 30s, 180s, 30m, 30m, 30m, 30m, 60m]
  callTimeout: 5s
  pollEvery: 5s
  republish: 5s
duration: 250m
liveness: 30s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: order }
faults:
  - { id: away, at: 50ms, kind: kill, target: b }
require:
  events: [{ mark: alert, times: 1 }]
  metrics: { calls: { atLeast: 10, atMost: 10 }, alarms: { atMost: 1 } }
