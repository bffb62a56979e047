# yaml-language-server: $schema=../scenario.schema.json
name: mq-duplicates
title: Every message is duplicated, and B credits only once
claim: >
  Commits, deliveries and acknowledgements are all duplicated. The outcome of a half message is
  final, and the inbox deduplicates by key.
source: 'apache/rocketmq#5574'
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
      id: twice,
      at: 1ms,
      for: 2s,
      kind: messages,
      types: [SendHalf, EndTx, PullReply, AckOffset, Pull],
      duplicate: 100%,
    }
