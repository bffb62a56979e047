# yaml-language-server: $schema=../scenario.schema.json
name: mq-replica-nemesis
title: A broker with synchronous replication, under random faults
claim: >
  A continues only after both the broker and the replica have the half message. No acknowledged
  message is lost, whichever server loses power.
source: 'RocketMQ SYNC_MASTER'
protocol: messaging
topology: { servers: [a, mq, mq2, b], clients: 3 }
config: { onDead: reverse, replicas: 1, replication: sync }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
