# yaml-language-server: $schema=../scenario.schema.json
name: saga-service-away
title: 'Saga retries: a long service outage raises an alert, and the saga then completes'
claim: >
  Each step is retried until it gets a response. After alertAfter retries the coordinator raises an
  alert and keeps retrying.
protocol: saga
topology: { servers: 4, clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
script:
  - { id: order, at: 100ms, client: c1, do: order, key: x, value: { price: 7 } }
faults:
  - { id: away, at: 50ms, kind: kill, target: n3, for: 3s }
require:
  events: [{ mark: alert }, { mark: ended, where: { outcome: committed } }]
