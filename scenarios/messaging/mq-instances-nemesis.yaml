# yaml-language-server: $schema=../scenario.schema.json
name: mq-instances-nemesis
title: Two producer instances with a shared database, under random faults
claim: >
  A check may reach a different process than the one that runs the transaction. That process writes
  a barrier row before it responds with rollback, which makes the local transaction fail. A client
  that retries on another process with the same key gets one transfer and one result.
source: 'RocketMQ producer groups; dtm QueryPrepared'
protocol: messaging
topology: { servers: [a, a1, a2, mq, b], clients: 3 }
config: { onDead: reverse, instances: 2, immunity: 50ms, checkInterval: 100ms }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
