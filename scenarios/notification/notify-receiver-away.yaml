# yaml-language-server: $schema=../scenario.schema.json
name: notify-receiver-away
title: Retries reach a receiver after a short outage
claim: >
  The notifier retries on its schedule, and B learns the fact once it is back.
protocol: notification
topology: { servers: [a, notifier, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 6s
liveness: 30s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: order }
faults:
  - { id: away, at: 50ms, kind: kill, target: b, for: 2s }
