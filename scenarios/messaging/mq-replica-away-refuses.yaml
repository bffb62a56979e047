# yaml-language-server: $schema=../scenario.schema.json
name: mq-replica-away-refuses
title: 'Synchronous replication, and the replica is down: every transfer is refused'
claim: >
  The price of waiting for a replica. A is told SLAVE_NOT_AVAILABLE, rolls back and runs no local transaction; nothing is wrong,
  and nothing is done until the replica is back. Without waiting (mq-replica-away-goes-on) all of them succeed.
source: 'apache/rocketmq#3885'
protocol: messaging
topology: { servers: [a, mq, mq2, b], clients: 2 }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: none }
config: { replicas: 1, replication: sync }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 1 }, keys: 3, think: [20ms, 60ms] }
faults:
  - { id: down, at: 500ms, for: 2s, kind: kill, target: mq2 }
require:
  metrics: { refused-without-replica: { atLeast: 20 } }
