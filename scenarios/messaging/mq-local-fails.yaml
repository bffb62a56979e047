# yaml-language-server: $schema=../scenario.schema.json
name: mq-local-fails
title: A failed local transaction rolls back the half message
claim: >
  A has insufficient funds and rolls the half message back. B never sees it.
source: 'RocketMQ transactional messages'
protocol: messaging
topology: { servers: [a, mq, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
duration: 4s
liveness: 40s
script:
  - { id: t, at: 100ms, client: c1, do: transfer, key: x, value: { to: y, amount: 300 } }
require: { outcomes: { t: fail } }
