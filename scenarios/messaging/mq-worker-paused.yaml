# yaml-language-server: $schema=../scenario.schema.json
name: mq-worker-paused
title: 'A process of B stands still with a message in its hands; another takes its queues over'
claim: >
  The second process begins where the group had finished, so the message is carried out again by it. When the first wakes up its
  own local transaction finds the row in the inbox.
source: 'RocketMQ rebalance'
protocol: messaging
topology: { servers: [a, mq, b, w1, w2], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { workers: 2, memberTimeout: 1100ms }
duration: 6s
liveness: 40s
script:
  - { id: t, at: 1s, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
  - { id: u, at: 1s, client: c2, do: transfer, key: y, value: { to: x, amount: 20 } }
faults:
  - { id: still, when: { message: Transfer, on: delivered }, kind: pause, target: w1, for: 3s }
require:
  metrics: { window-max: { atLeast: 1000000, atMost: 2500000 } }
