# yaml-language-server: $schema=../scenario.schema.json
name: mq-replica-keeps
title: Synchronous replication recovers an unflushed message after a power loss
claim: >
  When A receives the acknowledgement, the half message is in the memory of two servers and on
  neither disk. The broker loses power, fetches the log from its replica before it serves requests,
  and continues.
source: RocketMQ SYNC_MASTER with ASYNC_FLUSH; compare mq-async-replica-loses
protocol: messaging
topology: { servers: [a, mq, mq2, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { flush: async, flushEvery: 2s, replicas: 1, replication: sync }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - {
      id: blackout,
      when: { message: SendHalfReply, on: delivered },
      kind: power-loss,
      target: mq,
      for: 500ms,
    }
require:
  metrics: { checks: { atLeast: 1 } }
