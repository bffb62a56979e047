# yaml-language-server: $schema=../scenario.schema.json
name: outbox-nemesis
title: The transactional outbox pattern under random faults
claim: >
  The debit and the outbox row are one local transaction, and a relay resends the row until the
  broker acknowledges it. B sees a message only after A has committed. Every committed debit reaches
  B once, is reversed, or raises an alert. Debits always equal credits plus transfers in flight.
source: 'RocketMQ transactional messages'
protocol: messaging
topology: { servers: [a, mq, b], clients: 3 }
config: { mode: outbox, onDead: reverse }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
