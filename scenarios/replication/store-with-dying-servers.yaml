# yaml-language-server: $schema=../scenario.schema.json
name: store-with-dying-servers
title: 'Consistency matrix: any store under server crashes'
claim: >
  This base scenario tests a store's guarantees when processes are killed and machines lose power,
  either one at a time or a majority at once.
tags: [matrix]
protocol: replication
topology: { servers: 3, clients: 4 }
network: { latency: [1ms, 20ms] }
disk: { sync: [1ms, 3ms] }
duration: 4s
workload: { mix: { read: 3, write: 2 }, keys: 2, think: [1ms, 20ms] }
faults:
  weights: { kill-leader: 3, kill-one: 1, power-loss-one: 1, power-loss-majority: 1 }
  gap: [100ms, 500ms]
  for: [100ms, 1200ms]
properties: { acknowledged-kept: may-fail, linearizable: may-fail }
