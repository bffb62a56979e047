# yaml-language-server: $schema=../scenario.schema.json
name: mq-sync-flush-keeps
title: Synchronous flush survives a broker power loss
claim: >
  The power loss of mq-async-flush-loses with the default settings. Nothing is lost.
source: 'RocketMQ SYNC_FLUSH'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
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
