# yaml-language-server: $schema=../scenario.schema.json
name: mq-replica-serves-readers
title: 'The broker is down, and B reads what it missed from the replica'
claim: >
  B was cut off from the broker when the message became visible. The broker dies; after one silent pull B asks the replica, and
  has the effect while the broker is still down. The offset is reported when it is back, and the message comes again: nothing
  happens twice.
source: 'RocketMQ: consumers read from a slave'
protocol: messaging
topology: { servers: [a, mq, mq2, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { replicas: 1, replication: sync, pullHold: 200ms, pullTimeout: 300ms }
duration: 6s
liveness: 40s
script:
  - { id: t, at: 900ms, client: c1, do: transfer, key: x, value: { to: y, amount: 30 } }
faults:
  - { id: deaf, at: 800ms, for: 400ms, kind: messages, types: [PullReply], drop: 100% }
  - { id: down, at: 1s, for: 4s, kind: kill, target: mq }
require:
  metrics: { window-max: { atMost: 2000000 } }
