# yaml-language-server: $schema=../scenario.schema.json
name: mq-end-lost
title: Check-back recovers a lost commit of a half message
claim: >
  The one-way EndTx message is lost. The broker later checks with A, which finds the transaction in
  its database and responds with commit.
source: 'RocketMQ transactional messages'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: lost, at: 1ms, for: 500ms, kind: messages, types: [EndTx], drop: 100% }
