# yaml-language-server: $schema=../scenario.schema.json
name: mq-op-batch-crash
title: A broker crash before the op queue is written duplicates a message
claim: >
  The message is in its queue, but its outcome is waiting for the op queue's batch (3 s in
  RocketMQ). After the restart the half message is unresolved again, and A commits it again. A
  second message with the same key is queued, and B deduplicates it.
source: 'RocketMQ TransactionalMessageServiceImpl, op queue batches'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { opBatch: 3s }
duration: 6s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: crash, at: 1s, kind: kill, target: mq, for: 300ms }
require:
  metrics: { checks: { atLeast: 1 }, alarms: { atMost: 0 } }
