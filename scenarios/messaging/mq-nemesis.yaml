# yaml-language-server: $schema=../scenario.schema.json
name: mq-nemesis
title: Transactional messages (half messages) under random faults
claim: >
  A debits only after the broker has stored the half message, and B sees the message only after A
  has committed. Every committed debit reaches B once, is reversed, or raises an alert. Debits
  always equal credits plus transfers in flight.
source: 'RocketMQ transactional messages'
protocol: messaging
topology: { servers: [a, mq, b], clients: 3 }
config: { onDead: reverse }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
