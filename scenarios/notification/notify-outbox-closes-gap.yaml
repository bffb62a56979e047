# yaml-language-server: $schema=../scenario.schema.json
name: notify-outbox-closes-gap
title: A transactional outbox closes the dual-write gap
claim: >
  The crash of notify-dual-write-gap. The outbox row is durable together with the fact, so A resends
  it after its restart until the notifier acknowledges it.
source: 'outbox pattern'
protocol: notification
topology: { servers: [a, notifier, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 6s
liveness: 30s
script:
  - { id: paid, at: 100ms, client: c1, do: change, key: order }
faults:
  - { id: crash, when: { mark: committed }, kind: kill, target: a, for: 500ms }
  - { id: unheard, at: 1ms, for: 1s, kind: messages, types: [Publish], drop: 100% }
require:
  metrics: { never-notified: { atMost: 0 }, window-max: { atMost: 1200ms } }
