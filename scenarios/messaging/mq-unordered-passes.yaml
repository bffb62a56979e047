# yaml-language-server: $schema=../scenario.schema.json
name: mq-unordered-passes
title: 'An unordered consumer puts the failing message aside and goes on'
claim: >
  The twin of mq-ordered-blocks: the failing message waits in the retry table, and what stands behind it has its effect at once.
source: 'RocketMQ MessageListenerConcurrently'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { queues: 1, retryTable: [200ms, 400ms, 800ms] }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: closed, amount: 30 } }
  - { id: u, at: 200ms, client: c2, do: transfer, key: x, value: { to: y, amount: 20 } }
require:
  events: [{ mark: alert, times: 1 }]
  metrics: { window-max: { atMost: 100000 } }
