# yaml-language-server: $schema=../scenario.schema.json
name: mq-workers-nemesis
title: Consumer group rebalancing among three workers, under random faults
claim: >
  Queues are reassigned whenever a worker stops responding. Two workers may process one message at
  the same time, but it takes effect once.
source: 'RocketMQ consumer groups, rebalance'
protocol: messaging
topology: { servers: [a, mq, b, w1, w2, w3], clients: 3 }
config: { onDead: reverse, workers: 3, queues: 4, memberTimeout: 1100ms, opBatch: 60ms }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
