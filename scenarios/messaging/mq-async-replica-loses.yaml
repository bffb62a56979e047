# yaml-language-server: $schema=../scenario.schema.json
name: mq-async-replica-loses
title: 'Asynchronous flush and replication: a power loss loses the half message'
claim: >
  The replica is briefly unreachable when the half message is stored, and the broker does not wait
  for it. After the power loss neither server has the half message, although A has committed.
source: 'RocketMQ ASYNC_MASTER with ASYNC_FLUSH: both are the defaults'
protocol: messaging
topology: { servers: [a, mq, mq2, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { flush: async, flushEvery: 2s, replicas: 1, replication: async }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: cut, at: 50ms, for: 300ms, kind: messages, types: [Replicate], drop: 100% }
  - {
      id: blackout,
      when: { message: SendHalfReply, on: delivered },
      kind: power-loss,
      target: mq,
      for: 500ms,
    }
properties: { no-loss: violated }
