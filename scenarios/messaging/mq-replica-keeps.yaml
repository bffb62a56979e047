# yaml-language-server: $schema=../scenario.schema.json
name: mq-replica-keeps
title: 'Asynchronous flush, synchronous replication: the broker loses power and has it back from its replica'
claim: >
  Neither disk has the half message when A hears that it is stored; two machines have it in memory. The broker loses power, asks
  its replica before it serves anybody, and goes on.
source: 'RocketMQ SYNC_MASTER with ASYNC_FLUSH; the twin of mq-async-replica-loses'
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
