# yaml-language-server: $schema=../scenario.schema.json
name: store-in-a-partition
title: 'Consistency matrix: any store under network partitions'
claim: >
  This base scenario tests a store's guarantees when links fail but no server crashes.
tags: [matrix]
protocol: replication
topology: { servers: 3, clients: 4 }
network: { latency: [1ms, 20ms] }
disk: { sync: [1ms, 3ms] }
duration: 4s
workload: { mix: { read: 3, write: 2 }, keys: 2, think: [1ms, 20ms] }
faults:
  weights: { halves: 2, isolate-one: 2, isolate-leader: 2 }
  gap: [100ms, 500ms]
  for: [700ms, 1500ms]
properties: { acknowledged-kept: may-fail, linearizable: may-fail }
