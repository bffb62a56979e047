# yaml-language-server: $schema=../scenario.schema.json
name: mq-consumer-crash
title: An idempotent consumer crashes before its acknowledgement
claim: >
  The credit and its inbox row are one local transaction. The message is redelivered after the
  restart and has no further effect.
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: crash, when: { message: AckOffset, on: sent }, kind: kill, target: b, for: 500ms }
  - { id: lost, at: 1ms, for: 200ms, kind: messages, types: [AckOffset, Pull], drop: 100% }
