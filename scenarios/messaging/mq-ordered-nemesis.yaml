# yaml-language-server: $schema=../scenario.schema.json
name: mq-ordered-nemesis
title: Two ordered consumers under random faults
claim: >
  The messages of one account take effect in queue order, even when the queue is reassigned to
  another process. A failing message blocks the later ones until it is given up.
source: 'RocketMQ MessageListenerOrderly'
protocol: messaging
topology: { servers: [a, mq, b, w1, w2], clients: 3 }
config:
  { onDead: reverse, workers: 2, ordered: true, memberTimeout: 1100ms, retryTable: [20ms, 50ms] }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
