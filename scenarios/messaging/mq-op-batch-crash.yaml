# yaml-language-server: $schema=../scenario.schema.json
name: mq-op-batch-crash
title: 'The broker dies before the batch of ends is written: it asks again, and the message comes twice'
claim: >
  The message is in its queue, its end waits for the op queue's batch (3 s in RocketMQ). After the restart the half message is
  open again; A says commit again; a second message of the same key stands in the queue, and B knows the key.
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
