# yaml-language-server: $schema=../scenario.schema.json
name: mq-groups-nemesis
title: Two producers and two consumer groups, under random faults
claim: >
  Each group processes every message once, at its own pace. Each half message is checked with the
  service that sent it.
source: 'RocketMQ producer and consumer groups'
protocol: messaging
topology: { servers: [a, a2, mq, b, c], clients: 4 }
config: { producers: 2, groups: 2 }
network: { latency: [1ms, 10ms], loss: 3%, duplicate: 2%, reorder: 2% }
disk: { sync: [1ms, 8ms], unsynced: prefix, torn: 30% }
duration: 4s
liveness: 40s
workload: { mix: { transfer: 5, read: 1 }, keys: 3, think: [1ms, 20ms] }
faults: default
