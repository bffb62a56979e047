# yaml-language-server: $schema=../scenario.schema.json
name: mq-async-replica-nemesis
title: A broker with asynchronous replication, under random faults
claim: >
  The broker responds once its own disk has a message. The replica may lag, and the logs are
  reconciled after either server restarts.
source: 'RocketMQ ASYNC_MASTER'
protocol: messaging
topology: { servers: [a, mq, mq2, b], clients: 3 }
config: { onDead: reverse, replicas: 1, replication: async, opBatch: 60ms }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
